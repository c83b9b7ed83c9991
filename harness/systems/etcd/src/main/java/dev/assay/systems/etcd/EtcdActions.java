package dev.assay.systems.etcd;

import com.google.protobuf.MessageLite;
import dev.assay.core.spi.MaintenanceAction;
import dev.assay.core.spi.MaintenanceAction.Request;
import io.etcd.jetcd.api.CompactionRequest;
import io.etcd.jetcd.api.DefragmentRequest;
import io.etcd.jetcd.api.Member;
import io.etcd.jetcd.api.MemberListRequest;
import io.etcd.jetcd.api.MemberListResponse;
import io.etcd.jetcd.api.MoveLeaderRequest;
import io.etcd.jetcd.api.SnapshotRequest;
import io.etcd.jetcd.api.StatusRequest;
import io.etcd.jetcd.api.StatusResponse;
import java.io.IOException;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/** etcd's maintenance actions. Each opens a connection of its own, as {@code etcdctl} does. */
final class EtcdActions {
  /** A compaction keeps up to this many of the latest revisions. */
  private static final int MOST_KEPT = 20;

  private static final long MOST_SNAPSHOT_BYTES = 256 << 20;

  private final Supplier<Connector> connector;

  private interface Action {
    String perform(RawConnection member, Request request) throws IOException;
  }

  /** {@code secured} has the credentials of a running cluster, if it needs any. */
  EtcdActions(Supplier<Connector> connector) {
    this.connector = connector;
  }

  List<MaintenanceAction> all() {
    return List.of(
        MaintenanceAction.onAnyNode("compact", connected(EtcdActions::compact)),
        MaintenanceAction.onAnyNode("defragment", connected((member, _) -> defragment(member))),
        MaintenanceAction.onAnyNode("snapshot", connected((member, _) -> snapshot(member))),
        MaintenanceAction.onLeader("move-leader", connected(EtcdActions::moveLeader)));
  }

  private MaintenanceAction.Call connected(Action action) {
    return request -> {
      RawConnection member = connector.get().raw(request.node().name(), request.node().address());
      try {
        return action.perform(member, request);
      } finally {
        member.close();
      }
    };
  }

  private static byte[] ask(RawConnection member, String method, MessageLite request)
      throws IOException {
    return await(member.call(method, request));
  }

  private static <T> T await(CompletableFuture<T> answer) throws IOException {
    return RawConnection.await(answer, MaintenanceAction.LONGEST_TIMEOUT);
  }

  private static StatusResponse status(RawConnection member) throws IOException {
    return StatusResponse.parseFrom(
        ask(member, "Maintenance/Status", StatusRequest.getDefaultInstance()));
  }

  /** Half of all compactions are at the member's current revision, and half await the deletion. */
  static CompactionRequest compaction(long current, long choice) {
    SplittableRandom random = new SplittableRandom(choice);
    long kept = random.nextBoolean() ? 0 : 1 + random.nextInt(1 + random.nextInt(MOST_KEPT));
    return CompactionRequest.newBuilder()
        .setRevision(Math.max(1, current - kept))
        .setPhysical(random.nextBoolean())
        .build();
  }

  private static String compact(RawConnection member, Request request) throws IOException {
    long current = status(member).getHeader().getRevision();
    CompactionRequest compaction = compaction(current, request.choice());
    var _ = ask(member, "KV/Compact", compaction);
    return "compacted %sat revision %d of %d"
        .formatted(
            compaction.getPhysical() ? "physically " : "", compaction.getRevision(), current);
  }

  private static String defragment(RawConnection member) throws IOException {
    var _ = ask(member, "Maintenance/Defragment", DefragmentRequest.getDefaultInstance());
    return "the member has rewritten its database";
  }

  private static String snapshot(RawConnection member) throws IOException {
    AtomicLong bytes = new AtomicLong();
    CompletableFuture<Boolean> whole = new CompletableFuture<>();
    var _ =
        member
            .download(
                "Maintenance/Snapshot",
                SnapshotRequest.getDefaultInstance(),
                message -> {
                  if (bytes.addAndGet(message.length) > MOST_SNAPSHOT_BYTES) {
                    whole.complete(false);
                  }
                })
            .whenComplete((_, error) -> {
              var _ = error == null ? whole.complete(true) : whole.completeExceptionally(error);
            });
    if (!await(whole)) {
      throw new IOException("the snapshot exceeds " + (MOST_SNAPSHOT_BYTES >> 20) + " MiB");
    }
    return "the member sent " + bytes + " bytes";
  }

  /** The member answers once it has seen its successor lead. */
  private static String moveLeader(RawConnection member, Request request) throws IOException {
    MemberListResponse list =
        MemberListResponse.parseFrom(
            ask(member, "Cluster/MemberList", MemberListRequest.getDefaultInstance()));
    List<Member> others =
        list.getMembersList().stream()
            .filter(each -> each.getID() != list.getHeader().getMemberId())
            .toList();
    if (others.isEmpty()) {
      throw new IOException("the cluster has no other member");
    }
    // The members of a running cluster have names of their own.
    Member next =
        others.stream()
            .filter(each -> each.getName().equals(request.other().name()))
            .findFirst()
            .orElse(others.get((int) (request.choice() % others.size())));
    var _ =
        ask(
            member,
            "Maintenance/MoveLeader",
            MoveLeaderRequest.newBuilder().setTargetID(next.getID()).build());
    return next.getName() + " leads";
  }
}
