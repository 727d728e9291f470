package dev.upg.cli.terminal;

import dev.upg.show.view.Screen;
import java.util.Optional;
import java.util.function.Supplier;

/** How large the terminal is: asked once, and again when its window was resized. */
public final class TerminalSize {
  public static final Size USUAL = new Size(Screen.USUAL_WIDTH, Screen.USUAL_HEIGHT);

  private final Supplier<Size> ask;
  private volatile Optional<Size> known = Optional.empty();

  /** In cells and lines. */
  public record Size(int width, int height) {}

  public TerminalSize(Supplier<Size> ask) {
    this.ask = ask;
  }

  public void resized() {
    known = Optional.empty();
  }

  Size get() {
    var size = known.orElseGet(ask);
    known = Optional.of(size);
    return size;
  }
}
