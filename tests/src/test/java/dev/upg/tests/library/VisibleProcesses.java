package dev.upg.tests.library;

import dev.upg.transport.host.Connector;

/** Other tests run servers on this machine. This hides them from the library's search for what a reboot would stop. */
public final class VisibleProcesses {
  private VisibleProcesses() {}

  /** The search then sees only the first process, and those whose working directory is in or below this one. */
  public static Connector below(Object directory, Connector connector) {
    return new PreludeConnector(connector,
        """
            cd() {
              view=$(mktemp -d) && trap 'rm -r "$view"' EXIT && ln -s /proc/1 "$view" || return
              for link in $(find /proc/[0-9]*/cwd -maxdepth 0 '(' -lname '%1$s' -o -lname '%1$s/*' ')' 2>/dev/null); do ln -s "${link%%/cwd}" "$view"; done
              command cd "$view"
            }
            """
            .formatted(directory),
        "# find the servers of known databases");
  }
}
