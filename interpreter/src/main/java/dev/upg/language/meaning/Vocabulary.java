package dev.upg.language.meaning;

import java.util.regex.Pattern;

/** What the names of probes, and the states that they look for, usually mean. */
public enum Vocabulary {
  /** The server works. */
  UP("healthy|health|ready|up|alive|live|serving|serves|running|runs|active|ok|online|responds|answers|reachable|listening|open|synced|green|pong"),
  /** The server's process exists. */
  RUNNING("running|runs|alive|up|listening|listens|reachable|responds|answers|pids?|process|processes"),
  /** The same, as a value. */
  PROCESS("pids?|process|processes"),
  /** The server's process is gone. */
  STOPPED("down|stopped|dead|gone|exited|inactive|terminated|killed|halted|port_closed"),
  /** Something that a running server does or has, and that a drain waits for. */
  WORK("jobs?|tasks?|quer(y|ies)|requests?|connections?|clients?|sessions?|transactions?|backups?|compactions?|repairs?"
      + "|(re)?balanc[a-z]*|migrations?|leaders?|primar(y|ies)|shards?|partitions?|pods?|lb|proxy|haproxy|pool|backends?"),
  /** The server doesn't serve. */
  DOWN(
      "down|stopped|dead|gone|exited|offline|drained|inactive|unhealthy|terminated|killed|halted|closed|refused|unreachable"),
  /** The state of a file, which a stopped server has too. */
  FILES("installed|unpacked|copied|uploaded|staged|checksum|disk|space|archive|backups?|config"),
  /** Something is wrong, or not finished. */
  TROUBLE(
      "un(healthy|ready|reachable|available|assigned|recovered|replicated|synced|stable|responsive|der_?replicated)|dn|down|dead|offline|degraded|lag[a-z]*|behind|fail[a-z]*|err[a-z]*|problems?|missing|stale|red|broken|busy"
          + "|(recover|load|sync|resync|start|join|relocat|initializ|rebalanc|backfill|catch|pend|stream|heal|bootstrapp|replay)ing|recovery"),
  /** The states of a server or cluster that answers, but hasn't recovered. */
  RECOVERING("yellow|health_warn|recovering|startup2?|starting|joining|joiner|donor|catchup|degraded|uj"),
  /** What a check before an upgrade may look at besides health. */
  HOST("df|du|disk|space|room|archive|checksum|sha\\d+sum|test -[defx]|reboot|version"),
  /** A part of the data with its replicas. */
  SHARD("shards?|replica_?set|replset|pair"),
  /** The version before the upgrade. */
  EARLIER("old|previous|prev|from|current|bad|put_back|roll_?back|downgrade|revert"),
  /** The reasons not to go on. */
  FINDINGS("findings|problems|blockers|preflight"),
  /** Leadership moves to another server. */
  HAND_OVER(
      "(fail|switch|hand|take)[-_ ]?over|step[-_ ]?down|(move|transfer)[-_ ]?leader(ship)?|promote|demote|replicaof|slaveof"),
  /** Servers copy a primary's data. */
  REPLICATION("replication|sentinels?|patronictl|rs\\.\\w+|leads|leaders?|primary|masters?|ismaster"),
  /** A copy of the data. */
  BACKUP("backups?|backed|snapshots?|dumps?"),
  /** Data is deleted. */
  DELETION("(delet|remov|wip|eras|destroy|drop|purg|prun|discard|rebuil|flush|reset|truncat)[a-z]*"),
  /** The server leads. */
  LEADER("leads|leaders?|primary|primaries|masters?"),
  /** The server follows. */
  FOLLOWER("follows|followers?|replicas?|secondary|secondaries|standbys?|slaves?");

  private final Pattern words;

  Vocabulary(String words) {
    this.words = Pattern.compile("(?i)(?<![a-z])(" + words + ")(?![a-z])");
  }

  /** Whether a name or text has one of these words, and no negation. */
  public boolean names(String text) {
    return words.matcher(text).find() && !text.matches("(?is)(.*_)?(no|not|none|nothing|nobody)_.*");
  }
}
