package dev.upg.transport.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.transport.host.HostFailure;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SudoRefusalTest {
  /** What sudo 1.9.13 printed with a sudoers file that refuses so. */
  @ParameterizedTest
  @CsvSource(delimiter = '|', value = {
      "sudo: sorry, you must have a tty to run sudo | `Defaults:NAME !requiretty`",
      "sudo: a password is required | without a password",
      "op is not in the sudoers file. | `NAME ALL=(kv) NOPASSWD: ALL`",
      "Sorry, user op is not allowed to execute '/usr/bin/sh -c x' as kv on db-1. | specific commands",
      "sudo: unknown user kv | create the user `kv`",
      "sh: 1: sudo: not found | Install sudo",
      "sudo: Account or password is expired, reset your password and try again | Renew the SSH user",
      "sudo: Das Passwort ist notwendig | without a password"})
  void theHelpRemovesTheCause(String said, String expected) {
    var help = SudoRefusal.help(said, "kv");
    assertTrue(help.contains(expected), help);
  }

  /** What sudo 1.9.13 printed with various PAM stacks. */
  @ParameterizedTest
  @CsvSource(delimiter = '|', value = {"upg-asks:sudo: 1 incorrect password attempt | true",
      "upg-asks:sudo: PAM authentication error: Unknown error -1 | true",
      "upg-asks:Sorry, user op is not allowed to execute '/usr/bin/sh -c :' as kv on db-1. | false",
      "upg-asks:op is not in the sudoers file. | false", "sudo: unknown user kv | false"})
  void onlyAFailedAuthenticationRejectsThePassword(String said, boolean isRejected) {
    var failure = SudoRefusal.failure("db-1", new Sudo("kv", Optional.of("s3cret")), said);
    assertEquals(isRejected, failure instanceof HostFailure.BadSudoPassword);
  }
}
