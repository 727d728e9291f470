package dev.upg.language.diagnostic;

import dev.upg.language.source.Span;

/** A place in a source text and a short remark on it; the remark may be empty. */
public record Label(Span span, String text) {
  /** Of the outermost call around a failure. The first related label is then where it happened. */
  public static final String IN_THIS_CALL = "in this call";
  /** Of the calls between those two, the innermost first. */
  public static final String CALLED_FROM_HERE = "called from here";
}
