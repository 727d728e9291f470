package dev.upg.cli.terminal;

import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Renderer;
import dev.upg.show.view.Screen;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * What surrounds a command: its streams, folder and environment variables. Tests give their own.
 *
 * @param variable the value of an environment variable; empty when unset or empty
 * @param outIsTerminal whether a person reads {@code out} as it comes
 * @param unicode whether the locale can show more than ASCII
 * @param size of the terminal
 * @param person empty when nobody is there to ask
 * @param in stdin, for commands that read a text from it
 */
public record Environment(PrintWriter out, PrintWriter err, Path directory, Function<String, Optional<String>> variable,
    boolean outIsTerminal, boolean errIsTerminal, boolean unicode, TerminalSize size, Optional<Person> person,
    InputStream in, ActivityLine activity) {
  public enum Colour { auto, always, never }

  public static Environment ofProcess() {
    var charset = Charset.forName(System.getProperty("stdout.encoding", System.getProperty("native.encoding", "UTF-8")),
        StandardCharsets.UTF_8);
    // A bare container has no locale, but its terminal shows UTF-8: marks stay ASCII there, people's own text isn't lost.
    var written = charset.equals(StandardCharsets.US_ASCII) ? StandardCharsets.UTF_8 : charset;
    boolean outIsTerminal = Terminal.isTerminal(1);
    boolean errIsTerminal = Terminal.isTerminal(2);
    var size = new TerminalSize(Terminal::size);
    OutputStream out = new FileOutputStream(FileDescriptor.out);
    OutputStream err = new FileOutputStream(FileDescriptor.err);
    var activity = ActivityLine.none();
    // The reader of a pipe, such as a pager, may write to the same terminal.
    if (errIsTerminal && (outIsTerminal || Terminal.isFile(1))) {
      activity = ActivityLine.ofProcess(err, size);
      out = outIsTerminal ? activity.watching(out) : out;
      err = activity.watching(err);
    }
    return new Environment(new ProcessOutput(out, written), new ProcessOutput(err, written), Path.of(""),
        name -> Optional.ofNullable(System.getenv(name)).filter(value -> !value.isEmpty()), outIsTerminal,
        errIsTerminal, charset.name().startsWith("UTF"), size,
        Terminal.isTerminal(0)
            ? Optional.of(new TerminalInput(new FileInputStream(FileDescriptor.in)))
            : Optional.empty(),
        new FileInputStream(FileDescriptor.in), activity);
  }

  /** The same in another folder. */
  public Environment in(Path folder) {
    return new Environment(out, err, folder, variable, outIsTerminal, errIsTerminal, unicode, size, person, in,
        activity);
  }

  /** The same without messages on stderr, and with nobody to ask. */
  public Environment muted() {
    return new Environment(out, new PrintWriter(Writer.nullWriter()), directory, variable, outIsTerminal, false,
        unicode, size, Optional.empty(), in, activity);
  }

  public Screen outScreen(Colour colour) {
    return screen(colour, outIsTerminal);
  }

  public Screen errScreen(Colour colour) {
    return screen(colour, errIsTerminal);
  }

  private Screen screen(Colour colour, boolean terminal) {
    return new Screen(terminal && !isDumb(), isColoured(colour, terminal), unicode, () -> size.get().width(),
        () -> size.get().height());
  }

  public boolean isColoured(Colour colour, boolean terminal) {
    return switch (colour) {
      case always -> true;
      case never -> false;
      case auto -> terminal && !isDumb() && variable.apply("NO_COLOR").isEmpty();
    };
  }

  /** Says on stderr why nothing was done. */
  public int refuse(String message) {
    err.println(errScreen(Colour.never).wrapped("upg: " + message));
    err.flush();
    return Exit.REFUSED;
  }

  /** Shows diagnostics on stderr. */
  public void tell(List<Diagnostic> diagnostics, Colour colour) {
    diagnostics.stream().map(new Renderer(isColoured(colour, errIsTerminal))::render).forEach(err::println);
  }

  /** Shows a prompt on stderr. */
  public void ask(String prompt) {
    err.print(errScreen(Colour.never).wrapped(prompt));
    err.flush();
  }

  /** From now on, a stream that nobody reads blocks nothing. */
  void stopWaitingForReaders() {
    for (var stream : List.of(out, err)) {
      if (stream instanceof ProcessOutput output) {
        output.stopWaitingForReader();
      }
    }
  }

  /** The file as a person would write it from here. */
  public Path resolve(Path file) {
    return directory.resolve(file);
  }

  /** Gives the next line typed, without an echo, or null at the end of input; empty where stdin or stdout is no terminal. */
  public static Optional<Supplier<char[]>> hiddenLines() {
    return Optional.ofNullable(System.console()).map(console -> console::readPassword);
  }

  private boolean isDumb() {
    return variable.apply("TERM").filter(term -> !term.equals("dumb")).isEmpty();
  }
}
