package dev.upg.tests.resume;

import java.util.List;

/** Rollbacks as users write them: without the library, and with no thought of a server that is down. */
final class RollbackPlaybooks {
  /** The statement in the keys of their commands. No generated playbook has so many. */
  static final int STATEMENT = 900;

  private static final String HEAD = """
      playbook "Rollback"
      param flag: string = "--typo"
      inventory { group kv { nodes 3..; zone: string } }
      probe ask(node: node, what: string) -> string { return (probe node "kv ${what}").stdout.trim() }
      """;
  private static final String TURN = """
      remote node "kv stop KEY"
      remote node "kv work KEY ${flag}"
      remote node on resume rerun "kv revert KEY"
      wait until ask(node, "up") == "yes" every 5s timeout 20s
      """;
  private static final List<String> BODIES = List.of("foreach node in kv { TURN }",
      "foreach node in kv order by ask(node, \"leader\") == node.name { TURN }",
      "foreach node in kv where ask(node, \"version\") != \"1\" or ask(node, \"up\") != \"yes\" { TURN }", """
          scope quiet(node: node) {
            let before = (probe node "kv get KEY").stdout.trim()
            enter { remote node "kv set KEY" }
            leave { remote node "kv restore KEY ${before}" }
          }
          action replace(node: node) { TURN }
          foreach node in kv { with quiet(node) { replace(node) } }
          """, """
          ## @disrupts
          action halt(node: node) { remote node "kv stop KEY" }
          ## @starts
          action launch(node: node) { remote node on resume rerun "kv revert KEY" }
          foreach node in kv {
            halt(node)
            remote node "kv work KEY ${flag}"
            launch(node)
            wait until ask(node, "up") == "yes" every 5s timeout 20s
          }
          """);

  private RollbackPlaybooks() {}

  static int count() {
    return BODIES.size();
  }

  /** The playbook with this number, from 1. */
  static String text(int number) {
    return HEAD + BODIES.get(number - 1).replace("TURN", TURN).replace("KEY", "s" + STATEMENT + "/${node.name}");
  }
}
