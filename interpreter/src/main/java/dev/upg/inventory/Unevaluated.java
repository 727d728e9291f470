package dev.upg.inventory;

import java.util.Optional;

/**
 * Stands for the value of a variable that only Ansible can work out. It is an error where somebody wants the value.
 *
 * @param why what it is and what to do, as the end of a sentence
 * @param reference the variable that it is, which no file in clear has
 */
public record Unevaluated(String why, Optional<String> reference) {
  public static final String REMEDY = "Define what it needs, or override the variable in `host_vars` or in a second `-i` inventory.";

  @Override
  public String toString() {
    return "not evaluated: " + why;
  }
}
