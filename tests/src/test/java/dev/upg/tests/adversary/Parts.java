package dev.upg.tests.adversary;

/** The source of the modules and playbooks. */
final class Parts {
  static final String MODULE = """
      module kv
      use report
      use service
      implements rolling

      type Member = node
      type Cluster = list<Member>

      fun members(cluster: Cluster) -> list<Member> { return cluster }
      fun interval() -> duration { return 10s }
      fun server(node: Member) -> service.Service {
        return service.Service(node, "kv", "/opt/kv", ["kv"], start_command: "kvctl start", stop_command: "kvctl stop")
      }

      probe _reply(node: Member) -> list<string> { return (probe node accept [0, 1] timeout 30s "kvctl status").lines }
      probe running_version(node: Member) -> version? { return _reply(node).first()?.version() }
      probe leads(node: Member) -> bool { return "leader" in _reply(node) }
      probe check_next_start(node: Member) -> list<report.Finding> {
        return (probe node timeout 30s "kvctl next_start").lines
          .map(option -> report.Finding("unsafe-at-restart", node, "has ${option}", "Remove it"))
      }
      """;

  static final String PROBLEMS = """
      probe problems(cluster: Cluster, excused: list<Member>) -> list<string> {
        return cluster.where(node -> node not in excused and "CURRENT" not in _reply(node)).map(node -> "${node.name} is not current")
          + (if excused.size() > 1 then [] else service.leader_findings(cluster.where(node -> leads(node))))
      }
      """;
  static final String PROBLEMS_OF_ALL = """
      probe problems(cluster: Cluster) -> list<string> {
        return cluster.where(node -> "CURRENT" not in _reply(node)).map(node -> "${node.name} is not current")
      }
      """;
  static final String NO_PROBLEMS = "probe problems() -> list<string> { return [] }";
  static final String VIEWS = """
      probe members_seen_by(node: Member) -> list<string>? { return _reply(node).last()?.words() }
      """;
  static final String EMPTY_ADDITIONS = """
      probe stop_problems() -> list<string> { return [] }
      probe recovery_problems() -> list<string> { return [] }
      """;
  static final String FILES = """
      probe version_in(node: Member) -> version? { return (probe node timeout 30s "kvctl installed").stdout.version() }
      """;

  static final String MAJOR_CONVERSION = """
      fun irreversible(release: service.Release, has_run: bool) -> string? {
        return if has_run and release.version.part(1) > 1 then "it converts the data" else none
      }
      """;

  static final String CONVERSION = """
      fun irreversible(has_run: bool) -> string? { return if has_run then "it converts the data" else none }
      """;

  static final String FINALIZE = """
      probe is_finalized(cluster: Cluster) -> bool { return (probe cluster[0] "kvctl is_finalized").stdout == "true" }
      action finalize(cluster: Cluster) { remote cluster[0] on resume rerun "kvctl finalize" }
      """;
  /** The package starts the server, so the reboot takes it down again. */
  static final String REBOOT = """
      action stage() {}
      probe needs_release(node: Member, release: service.Release) -> bool { return running_version(node) != release.version }
      probe runs_release(node: Member, release: service.Release) -> bool { return running_version(node) == release.version }
      action install_release(node: Member, rollout: service.Rollout) {
        server(node).install(rollout.release.with(update_os: false), came_back: "accept")
        server(node).start(rollout.limit)
        remote node on resume rerun "kvctl restart"
      }
      """;

  static final String HAND_OVER = handOverAfter("");
  static final String IDLE_HAND_OVER = "action hand_over() {}";
  static final String HASTY_HAND_OVER = """
      action hand_over(node: Member) { remote node on resume rerun "kvctl begin_hand_over" }
      """;
  static final String DRAIN = drainAfter("");

  static final String WAIT = "pause 4s";
  static final String ASK = "confirm ready: \"Stop ${node.name}?\"";
  static final String FLUSH = "remote node on resume rerun \"kvctl flush\"";

  static final String ROLL = "kv.roll(servers, rollout)";
  static final String ROLL_WITH_HOOK = "kv.roll(servers, rollout, service.Hooks(before_each: \"kvctl hook\"))";
  static final String ROLL_WITH_SOAK = "kv.roll(servers, rollout.with(soak: 10s))";
  static final String ROLL_AND_FINALIZE = ROLL + "\nkv.finalize_upgrade(servers, rollout)";
  static final String ROLL_WITH_OS_UPDATE = """
      kv.preflight(servers, rollout)
      kv.roll_members(servers, rollout.with(release: rollout.release.with(update_os: true)), [])
      kv.conclude(servers, rollout, [])
      """;
  /** It has no step for the hand-over, and pauses after its own check. */
  static final String OWN_LOOP = """
      kv.preflight(servers, rollout)
      foreach node in servers.sort_by(node -> not rollout.was_down(node)) where kv.due(servers, node, rollout) {
        kv.prepare(servers, node, rollout)
        kv.require_spare(servers, node, rollout)
        pause 1m
        kv.stop(servers, node, rollout)
        kv.install(servers, node, rollout)
        kv.start(servers, node, rollout)
        kv.recover(servers, node, rollout)
        kv.verify(servers, node, rollout, [])
      }
      kv.conclude(servers, rollout, [])
      """;
  /** It installs while the server runs, and pauses between the last check and the restart. */
  static final String OWN_RESTART = """
      kv.preflight(servers, rollout)
      foreach node in servers {
        kv.prepare(servers, node, rollout)
        kv.server(node).install(rollout.release)
        kv.last_check(servers, node, rollout)
        pause 1m
        remote node on resume rerun "kvctl restart"
        kv.recover(servers, node, rollout)
        kv.verify(servers, node, rollout, [])
      }
      kv.conclude(servers, rollout, [])
      """;

  private Parts() {}

  /** One member's turn without {@code conclude}, so that no later check covers for those of the turn. */
  static String canary(String soak) {
    return """
        kv.preflight(servers, rollout)
        foreach node in [servers[0]] { kv.roll_member(servers, node, rollout.with(soak: %s), []) }
        """.formatted(soak);
  }

  static String handOverAfter(String statement) {
    return """
        action hand_over(node: Member) {
          %s
          remote node on resume rerun "kvctl hand_over"
          wait until not leads(node) every 5s timeout 10s
        }
        """.formatted(statement);
  }

  static String stopAfter(String statement) {
    return """
        action stop_server(node: Member, rollout: service.Rollout) {
          %s
          server(node).stop(rollout.limit)
        }
        """.formatted(statement);
  }

  static String drainAfter(String statement) {
    return """
        scope around_stop(node: Member) {
          enter {
            %s
            remote node on resume rerun "kvctl drain"
          }
          leave { remote node on resume rerun "kvctl undrain" }
        }
        """.formatted(statement);
  }
}
