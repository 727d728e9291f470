package dev.upg.language.diagnostic;

/** How much a diagnostic weighs. {@code FAILED} is an error met while running. Only lint has a {@code NOTE}. */
public enum Severity {
  ERROR, WARNING, FAILED, NOTE;

  public String word() {
    return name().toLowerCase(java.util.Locale.ROOT);
  }
}
