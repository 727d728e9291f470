package dev.upg.clusters.pegasus.shell;

import dev.upg.clusters.pegasus.model.Action;
import dev.upg.clusters.pegasus.model.ActionType;
import dev.upg.clusters.pegasus.model.Address;
import dev.upg.clusters.pegasus.model.BalanceType;
import dev.upg.clusters.pegasus.model.Gpid;
import java.util.List;

/** {@code balance} and {@code propose}: both queue actions for one partition; only {@code propose -f} acts at once. */
final class ProposalCommand extends ShellCommand {
  static final ShellCommand BALANCE = new ProposalCommand("balance", List.of("g=gpid:", "p=type:", "f=from:", "t=to:"),
      "<-g|--gpid appid.pidx> <-p|--type move_pri|copy_pri|copy_sec>", "<-f|--from from_address> <-t|--to to_address>");
  static final ShellCommand PROPOSE = new ProposalCommand("propose",
      List.of("f=force", "g=gpid:", "p=type:", "t=target:", "n=node:"), "[-f|--force] <-g|--gpid appid.pidx>",
      "<-p|--type ASSIGN_PRIMARY|ADD_SECONDARY|DOWNGRADE_TO_INACTIVE...>",
      "<-t|--target node_to_exec_command> <-n|--node node_to_be_affected>");

  private ProposalCommand(String name, List<String> spec, String... usage) {
    super(name, spec, usage);
  }

  @Override
  boolean run(Options options, MetaLink metas, Console console) throws InterruptedException {
    boolean balances = name.equals("balance");
    var gpid = Gpid.parse(options.value('g'));
    var first = Names.read(options.value(balances ? 'f' : 't'), metas.shell());
    var second = Names.read(options.value(balances ? 't' : 'n'), metas.shell());
    if (gpid.isEmpty() || first.isEmpty() || second.isEmpty()) {
      return false;
    }
    return balances
        ? balance(options, gpid.get(), first.get(), second.get(), metas, console)
        : propose(options, gpid.get(), first.get(), second.get(), metas, console);
  }

  private static boolean balance(Options options, Gpid gpid, Address from, Address to, MetaLink metas, Console console)
      throws InterruptedException {
    var type = BalanceType.parse(options.value('p'));
    if (type.isEmpty()) {
      return false;
    }
    var result = metas.ask(Query.CONTROL, leader -> {
      var primary = metas.model().cluster().partition(gpid).flatMap(partition -> partition.primary()).orElse(from);
      return metas.model().propose(gpid, type.get().actions(from, to, primary));
    });
    console.line("send balance proposal result: " + result.orElseGet(() -> metas.error(Query.CONTROL)));
    return true;
  }

  private static boolean propose(Options options, Gpid gpid, Address target, Address node, MetaLink metas,
      Console console)
      throws InterruptedException {
    var type = ActionType.parse(options.value('p'));
    if (type.isEmpty()) {
      console.errorLine("parse " + options.value('p') + " as config_type failed.");
      return false;
    }
    var action = new Action(type.get(), target, node);
    var result = metas.ask(Query.CONTROL,
        leader -> options.has('f') ? metas.model().force(gpid, action) : metas.model().propose(gpid, List.of(action)));
    console.line("send proposal response: " + result.orElseGet(() -> metas.error(Query.CONTROL)));
    return true;
  }
}
