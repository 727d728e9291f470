package dev.upg.tests.harm;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Thorough;
import dev.upg.run.store.postgres.PostgresServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * When a major upgrade's new cluster may be discarded. The library's shell functions run on real PostgreSQL without Patroni, after a real
 * {@code pg_upgrade --link} to the same version.
 */
@Thorough
@Execution(ExecutionMode.SAME_THREAD)
final class MajorRollbackTest {
  private static final LibraryScript FUNCTIONS = new LibraryScript("patroni_major/scripts.upg",
      "fun functions() -> string { return _functions() }\n", "#");
  private static final String PLAYBOOK = """
      playbook "Functions"
      use patroni_major
      inventory { group host: node { nodes 1 } }
      say patroni_major.functions()
      """;
  private static final String SCENE = """
      set -eu -o pipefail
      export LC_ALL=C
      . ./functions
      OLD_BIN=$BIN NEW_BIN=$BIN OLD_DATA=$PWD/now/old NEW_DATA=$PWD/now/new WORK=$PWD/now/work OLD_OUTSIDE= NEW_OUTSIDE=$PWD/now/wal
      SYSTEM_ID=$(cat id 2> /dev/null || true) TOP=$PWD
      trap 'for data in "$OLD_DATA" "$NEW_DATA" "$WORK/abandoned"; do if runs "$data"; then crash "$data"; fi; done' EXIT
      login() { shift; "$@"; }
      start() { "$BIN/pg_ctl" start -s -t 600 -D "$1" -l "$TOP/log" -o "-k $TOP -c listen_addresses= ${2-}"; }
      crash() { "$BIN/pg_ctl" stop -s -t 600 -D "$1" -m immediate; }
      query() { "$BIN/psql" -XAtq -h "$TOP" -U postgres -c "$1"; }
      standby() { touch "$NEW_DATA/standby.signal"; start "$NEW_DATA"; }
      promote() { standby; "$BIN/pg_ctl" promote -s -t 600 -D "$NEW_DATA"; }
      primary() { rm "$NEW_DATA/standby.signal"; start "$NEW_DATA" "${1-}"; }
      stop() { halt "$BIN" "$NEW_DATA"; }
      write() { query 'INSERT INTO ledger VALUES (2)'; }
      as_of_040() { : > "$WORK/upgraded"; }
      interrupted() { rm "$WORK/upgraded"; }
      next_second() { until [ "$(date +%s)" -gt "$(stat -c %Y "$WORK/pg_upgrade.out")" ]; do sleep 0.1; done; }
      """;
  private static final String FRESH = "rm -rf now; cp -a upgraded now\n";

  @TempDir
  private static Path home;

  @BeforeAll
  static void upgrade() throws Exception {
    Files.writeString(home.resolve("hosts.ini"), "[host]\nhost-1 ansible_connection=local\n");
    Files.writeString(home.resolve("functions"), FUNCTIONS.run(home, PLAYBOOK, ""));
    shell(
        """
            mkdir -p "$WORK"
            printf '%s\\n' postgres UTF8 C C > "$WORK/initdb"
            "$BIN/initdb" -D "$OLD_DATA" -N -U postgres -E UTF8 --locale C --wal-segsize 1 -A trust > /dev/null
            printf '%s\\n' "shared_preload_libraries = pg_prewarm" 'fsync = off' 'wal_log_hints = on' 'shared_buffers = 16MB' >> "$OLD_DATA/postgresql.conf"
            control "$BIN" "$OLD_DATA" 'Database system identifier' > id
            start "$OLD_DATA" '-c max_worker_processes=0'
            query 'CREATE TABLE ledger AS SELECT 1 AS n'
            create "$BIN" "$NEW_DATA" "--waldir=$NEW_OUTSIDE"
            halt "$BIN" "$OLD_DATA"
            control "$BIN" "$OLD_DATA" 'Latest checkpoint location' > "$WORK/checkpoint"
            copy_settings "$OLD_DATA" "$OLD_DATA" "$NEW_DATA" "$NEW_DATA"
            cp "$OLD_DATA/pg_hba.conf" "$NEW_DATA"
            cd "$WORK"
            open_socket
            upgrade "$OLD_DATA" "$OLD_DATA/postgresql.conf" "$NEW_DATA" "$NEW_DATA/postgresql.conf" --no-sync
            remove "$SOCKET"
            touch "$NEW_DATA/standby.signal"
            control "$BIN" "$NEW_DATA" 'Latest checkpoint location' > upgraded
            cp -a "$TOP/now" "$TOP/upgraded\"""");
  }

  @AfterAll
  static void clean() throws Exception {
    shell("rm -rf now upgraded");
  }

  /** pg_prewarm's worker writes that file when its server stops. */
  @Test
  void noBackgroundWorkerRunsInTheServersOfPgUpgrade() throws Exception {
    assertEquals("", shell("find upgraded -name autoprewarm.blocks"));
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      true
      standby; query 'SELECT count(*) FROM ledger'; query CHECKPOINT
      standby; crash "$NEW_DATA"
      standby; stop; rm "$NEW_DATA/standby.signal"
      as_of_040; next_second; standby; stop; standby
      interrupted; primary -b
      printf '1\\t0/100000\\tx\\n' | tee "$OLD_DATA/pg_wal/00000002.history" > "$NEW_DATA/pg_wal/00000002.history"
      as_of_040; mv "$NEW_DATA" "$WORK/abandoned"
      discard_new
      discard_new; remove_new; mkdir "$NEW_DATA"
      """)
  void anUnusedClusterIsDiscarded(String history) throws Exception {
    assertEquals("1 now/old now/work", shell(FRESH + "{ " + history + "; } > /dev/null\n" + """
        discard_new
        remove_new
        start "$OLD_DATA"
        echo "$(query 'SELECT count(*) FROM ledger')" now/*"""));
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      promote; write                                                                          | has been promoted
      promote; write; stop; standby; stop                                                     | has been promoted
      as_of_040; promote; write; stop; mv "$NEW_DATA" "$WORK/abandoned"                       | has been promoted
      cp now/new/global/pg_control c; promote; write; crash "$NEW_DATA"; cp c now/new/global/pg_control | has been promoted
      primary; write                                                                          | started as a primary
      primary; write; stop; standby                                                           | a checkpoint that pg_upgrade didn't
      primary; write; crash "$NEW_DATA"; standby; stop                                        | has written WAL
      as_of_040; next_second; primary; query 'CREATE TABLE since ()'; stop; standby           | a checkpoint that pg_upgrade may not
      interrupted; primary; query 'CREATE TABLE since ()'                                     | started as a primary
      as_of_040; primary -b; write; stop; touch "$WORK/pg_upgrade.out"                        | which both versions share
      cp -a now/new now/copy; promote; write; stop; rm -r now/new now/wal; mv now/copy now/new; cp -a upgraded/wal now | which both versions share
      rm now/new/global/pg_control                                                            | new has no valid pg_control
      printf x > c; dd if=c of=now/new/global/pg_control bs=1 seek=200 conv=notrunc 2> c.err  | new has no valid pg_control
      rm now/old/global/pg_control.old                                                        | old has no valid pg_control
      mv now/wal now/unmounted                                                                | can't read the last checkpoint
      halt() { promote; write; crash "$NEW_DATA"; }                                           | changed while upg stopped it
      """)
  void aClusterThatMayHaveWrittenIsKept(String history, String reason) throws Exception {
    var output = shell(FRESH + history + "\n" + """
        (discard_new) 2>&1 || echo "exit $?"
        [ -d "$NEW_DATA/base" ] && [ ! -e "$OLD_DATA/global/pg_control" ]""");
    assertTrue(output.contains(reason) && output.endsWith("exit 11"), output);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      true                                                 | state shut down
      enable                                               | state shut down
      enable; start "$OLD_DATA"                            | restarted, running, state in production
      enable; start "$OLD_DATA"; crash "$OLD_DATA"         | restarted, state in production
      enable; start "$OLD_DATA"; halt "$BIN" "$OLD_DATA"   | restarted, state shut down
      """)
  void aStartOfTheOldPrimaryIsSeen(String history, String description) throws Exception {
    var output = shell(FRESH + """
        enable() { mv now/old/global/pg_control.old now/old/global/pg_control; }
        %s
        describe_old | grep -v '^timeline\\|^position'""".formatted(history));
    assertEquals(description, output.replace("\n", ", "));
  }

  /** PostgreSQL refuses to run as root. */
  private static String shell(String script) throws IOException, InterruptedException {
    Files.writeString(home.resolve("script"), SCENE + script + "\n");
    var builder = new ProcessBuilder("sh", "-c", """
        [ "$(id -u)" = 0 ] || exec bash script
        chown nobody . && exec setpriv --reuid=nobody --regid=65534 --clear-groups bash script""");
    builder.environment().put("BIN",
        Objects.requireNonNull(PostgresServer.shared().program("initdb").getParent()).toString());
    var process = builder.directory(home.toFile()).redirectErrorStream(true).start();
    var output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertEquals(0, process.waitFor(), output);
    return output.strip();
  }
}
