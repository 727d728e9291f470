package dev.upg.tests.library;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.upg.language.check.CheckedModule;
import dev.upg.language.library.Library;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Declaration;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.OnResume;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** The operator can't know whether a command of the library is safe to repeat, so a resume must not ask. */
class ResumeQuestionsTest {
  /** These send what their caller has chosen, except for {@code recover}, which must not run twice. No step of the library calls them. */
  private static final List<String> MAY_ASK = List.of("dolphindb.execute", "http.tell_secret", "package.upload",
      "pegasus.balance",
      "pegasus.propose", "pegasus.queue", "pegasus.recover", "pegasus.tell", "pegasus.tell_servers");

  @Test
  void onlyTheCallersOwnCommandsCanCauseAQuestion() {
    var library = Library.standard();
    var found = new TreeSet<String>();
    var asking = new TreeSet<String>();
    int before;
    do {
      before = asking.size();
      for (var name : library.libraryModules()) {
        var module = library.load(name);
        Children.walk(module.unit(), node -> {
          if (node instanceof Declaration.Function function
              && (isAskingNative(function) || asks(function, module, asking))) {
            asking.add(location(function));
            found.add(name + "." + function.name().text());
          } else if (node instanceof Declaration.Scope scope && asks(scope, module, asking)) {
            found.add(name + "." + scope.name().text());
          }
        });
      }
    } while (asking.size() > before);
    assertEquals(MAY_ASK, List.copyOf(found),
        "make the command safe to repeat and mark it `on resume rerun`, or let a probe decide and mark it `on resume skip`");
  }

  private static boolean isAskingNative(Declaration.Function function) {
    return function.isNative() && function.kind() == Declaration.Kind.ACTION
        && function.onResume().orElse(OnResume.ASK) == OnResume.ASK;
  }

  private static boolean asks(Declaration declaration, CheckedModule module, Set<String> asking) {
    return Children.any(declaration, node -> switch (node) {
      case Expression.RemoteCommand command ->
        command.changes() && command.onResume().orElse(OnResume.ASK) == OnResume.ASK;
      case Expression.Call call ->
        module.called(call).filter(callee -> asking.contains(location(callee.declaration()))).isPresent();
      default -> false;
    });
  }

  private static String location(Declaration declaration) {
    return declaration.span().file().name() + ":" + declaration.span().line();
  }
}
