package dev.upg.transport.host;

import java.nio.file.Path;

/**
 * A file that is sent before a command starts. The command starts only once all of it has arrived.
 *
 * @param file on this machine
 * @param to a temporary name on the node, because a lost connection leaves part of the file there
 */
public record Upload(Path file, String to) {
  /** The transfer and its command, as plans and logs show them. */
  public String shownWith(String command) {
    return "# send " + file.getFileName().toString().replaceAll("\\p{Cntrl}", "?") + "\ncat > " + ShellQuote.word(to)
        + " && " + command;
  }
}
