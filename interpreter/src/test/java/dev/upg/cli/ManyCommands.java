package dev.upg.cli;

import dev.upg.cli.terminal.Environment;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;

/** One process of {@code upg} for many commands: each line of stdin has the words of one, and {@link #END} follows what it printed. */
public final class ManyCommands {
  public static final String END = "\0";

  private ManyCommands() {}

  public static void main(String[] arguments) throws IOException {
    var lines = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    for (var line = lines.readLine(); line != null; line = lines.readLine()) {
      Main.execute(Environment.ofProcess(), line.split(" "));
      System.out.println(END);
    }
  }
}
