package dev.assay.systems.zookeeper.client;

import java.util.List;
import org.apache.jute.Record;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.MultiOperationRecord;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.Watcher.WatcherType;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.proto.AddWatchRequest;
import org.apache.zookeeper.proto.CreateRequest;
import org.apache.zookeeper.proto.RemoveWatchesRequest;

/** A request that a server of ZooKeeper's protocol may lack, with the workloads that need it. */
enum OptionalRequest {
  /** The plain {@code create} takes its place. */
  CREATE2("create2", OpCode.create2),
  CREATE_CONTAINER("createContainer", OpCode.createContainer, "access", "replicas"),
  ADD_WATCH("addWatch", OpCode.addWatch, "access", "watch-persistent"),
  REMOVE_WATCHES("removeWatches", OpCode.removeWatches, "watch-persistent"),
  MULTI("multi", OpCode.multi, "bank", "lock", "lock-fenced", "replicas", "watch-persistent");

  private static final String ABSENT = "/assay-absent/child";

  final String word;
  final int type;

  @SuppressWarnings("ImmutableEnumChecker")
  final List<String> workloads;

  OptionalRequest(String word, int type, String... workloads) {
    this.word = word;
    this.type = type;
    this.workloads = List.of(workloads);
  }

  /** A request that changes nothing, because its znode has no parent. */
  Record harmless() {
    return switch (this) {
      case CREATE2 -> create(CreateMode.PERSISTENT);
      case CREATE_CONTAINER -> create(CreateMode.CONTAINER);
      case ADD_WATCH -> new AddWatchRequest(ABSENT, AddWatchMode.PERSISTENT.getMode());
      case REMOVE_WATCHES -> new RemoveWatchesRequest(ABSENT, WatcherType.Data.getIntValue());
      case MULTI -> new MultiOperationRecord(List.of(Op.check(ABSENT, -1)));
    };
  }

  private static Record create(CreateMode mode) {
    return new CreateRequest(ABSENT, new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, mode.toFlag());
  }
}
