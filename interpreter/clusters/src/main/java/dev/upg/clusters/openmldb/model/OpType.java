package dev.upg.clusters.openmldb.model;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * The operations of the model with their tasks, which are those of 0.8.5. A real one was seen to change a leader in less than a second, to
 * recover a copy that is still loaded in one, and any other in 9 to 12, even an empty one; how that is shared out to tasks is made up.
 */
public enum OpType {
  DEPLOY("kDeployOP"), CHANGE_LEADER("kChangeLeaderOP", task("kSelectLeader", 200), task("kChangeLeader", 200),
      task("kUpdateLeaderInfo", 200)), RECOVER_TABLE("kRecoverTableOP", task("kDelReplica", 300),
          task("kRecoverTable", 200)), ADD_REPLICA("kAddReplicaOP", task("kPauseSnapshot", 500),
              task("kSendSnapshot", 2000), task("kLoadTable", 2000), task("kAddReplica", 1000),
              task("kRecoverSnapshot", 500), task("kAddTableInfo", 500), task("kCheckBinlogSyncProgress", 1000),
              task("kUpdatePartitionStatus", 500)), DEL_REPLICA("kDelReplicaOP", task("kDelReplica", 500),
                  task("kDelTableInfo", 500), task("kDropTable", 2000)), OFFLINE_REPLICA("kOfflineReplicaOP",
                      task("kDelReplica", 1000), task("kUpdatePartitionStatus", 500)),
  /** The only copy of a partition is marked dead. */
  UPDATE_STATUS("kUpdatePartitionStatusOP", task("kUpdatePartitionStatus", 200)),
  /** The copy is there, loaded, and only has to follow. */
  READD_SIMPLIFY("kReAddReplicaSimplifyOP", task("kAddReplica", 300), task("kCheckBinlogSyncProgress", 200),
      task("kUpdatePartitionStatus", 200)),
  /** It is on the tablet's disk. */
  READD_NO_SEND("kReAddReplicaNoSendOP", task("kPauseSnapshot", 500), task("kLoadTable", 4000),
      task("kAddReplica", 1000), task("kRecoverSnapshot", 1000), task("kCheckBinlogSyncProgress", 2500),
      task("kUpdatePartitionStatus", 1000)),
  /** The tablet has nothing of it. */
  READD("kReAddReplicaOP", task("kPauseSnapshot", 500), task("kSendSnapshot", 2500), task("kLoadTable", 3000),
      task("kAddReplica", 1000), task("kRecoverSnapshot", 1000), task("kCheckBinlogSyncProgress", 2000),
      task("kUpdatePartitionStatus", 1000)),
  /** It has rows that the leader hasn't: thrown away and sent anew. */
  READD_WITH_DROP("kReAddReplicaWithDropOP", task("kPauseSnapshot", 500), task("kDropTable", 1000),
      task("kSendSnapshot", 2500), task("kLoadTable", 3000), task("kAddReplica", 1000),
      task("kRecoverSnapshot", 1000), task("kCheckBinlogSyncProgress", 2000), task("kUpdatePartitionStatus", 1000)),
  /** The only copy, on a tablet that was started again. */
  RELOAD_TABLE("kReLoadTableOP", task("kLoadTable", 3000), task("kUpdatePartitionStatus", 1000));

  record Task(String word, Duration takes) {}

  private final String word;
  private final List<Task> tasks;

  OpType(String word, Task... tasks) {
    this.word = word;
    this.tasks = List.of(tasks);
  }

  private static Task task(String word, int millis) {
    return new Task(word, Duration.ofMillis(millis));
  }

  public String word() {
    return word;
  }

  List<Task> tasks() {
    return tasks;
  }

  public static Optional<OpType> of(String word) {
    return Arrays.stream(values()).filter(type -> type.word.equals(word)).findFirst();
  }
}
