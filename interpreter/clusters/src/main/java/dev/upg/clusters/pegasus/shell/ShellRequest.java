package dev.upg.clusters.pegasus.shell;

import dev.upg.clusters.pegasus.model.ServerVersion;
import java.util.List;

/**
 * One start of the admin shell.
 *
 * @param version of the tools it is started from
 * @param configFile the file that {@code run.sh} wrote, as shown in the banner
 * @param metas the list as given to {@code --cluster}
 * @param lines its standard input
 */
public record ShellRequest(ServerVersion version, String configFile, long pid, String metas, List<String> lines) {}
