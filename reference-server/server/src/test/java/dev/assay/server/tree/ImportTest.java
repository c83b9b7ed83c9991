package dev.assay.server.tree;

import static dev.assay.server.tree.Replica.delete;
import static dev.assay.server.tree.Replica.failed;
import static dev.assay.server.tree.Replica.newNode;
import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.server.client.ReadRequest;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Nodes that a ring moves here keep their stat, and the request gives a client no other power. */
final class ImportTest {
  private static final long ZXID = 77L << 32;
  private static final String FENCE = ZnodePath.RING + "/fence-2";
  private static final Acl NO_ADMIN =
      new Acl(List.of(new Acl.Entry(15, Acl.ANYONE), new Acl.Entry(31, "digest:ben:hash")));

  private final Replica replica = new Replica();
  private long sequence;

  private static Request.Import node(String path, long zxid, long owner) {
    return new Request.Import(
        path,
        new Znode(new byte[1], Acl.OPEN, 3, zxid, zxid + 1, zxid + 2, 9000, 9500, 7, 5, owner, 0));
  }

  /** Through the log's encoding, at the newest level. */
  private Result run(Request request) {
    Envelope envelope = new Envelope(1, 1, ++sequence, List.of(), 2000, 4, request);
    long at = replica.machine.position() + 1;
    Result result =
        replica.machine.apply(at, EnvelopeCodec.decode(EnvelopeCodec.encode(envelope))).result();
    assertThat(replica.machine.state().inconsistencies(at)).isEmpty();
    return result;
  }

  private void succeed(Request.Single... requests) {
    assertThat(run(new Request.Multi(List.of(requests)))).isInstanceOf(Result.MultiDone.class);
  }

  @BeforeEach
  void joinARing() {
    succeed(newNode(ZnodePath.RING), newNode(FENCE));
  }

  @Test
  void theStatIsKeptAndLaterZxidsAreHigherAlsoAfterASnapshot() {
    succeed(node("/k", ZXID, 0), node("/k/e", ZXID + 1, 99));
    assertThat(replica.stat("/k"))
        .isEqualTo(new Stat(ZXID, ZXID + 1, 9000, 9500, 7, 9, 3, 0, 1, 1, ZXID + 2));
    assertThat(replica.stat("/k/e").ephemeralOwner()).isEqualTo(1);
    StateMachine restored = new StateMachine(Set.of());
    restored.restore(replica.machine.position(), replica.machine.snapshot());
    assertThat(restored.state().tree().imports())
        .isEqualTo(replica.machine.state().tree().imports());
    succeed(Replica.set("/k", "y", 7));
    assertThat(replica.stat("/k").mzxid()).isGreaterThan(ZXID + 3);
    assertThat(replica.stat("/k").mtime()).isEqualTo(9500);
    succeed(delete("/k/e"), delete("/k"), newNode("/k"));
    assertThat(replica.stat("/k").czxid()).isGreaterThan(ZXID + 4);
    assertThat(replica.machine.position()).isLessThan(10);
  }

  @Test
  void aWatchThatIsSetAgainMissesNoChangeAndFiresForNoOldOne() {
    long before = replica.machine.position();
    succeed(newNode("/old"));
    succeed(node("/k", ZXID, 0));
    long after = replica.machine.position();
    succeed(newNode("/new"));
    State state = replica.machine.state();
    assertThat(state.unseen(replica.stat("/old").mzxid(), before)).isTrue();
    assertThat(state.unseen(replica.stat("/k").pzxid(), after)).isFalse();
    assertThat(state.unseen(replica.stat("/new").mzxid(), after)).isTrue();
    assertThat(state.unseen(replica.stat("/new").mzxid(), after + 1)).isFalse();
  }

  @Test
  void nothingIsImportedIntoASubtreeThatIsInUse() {
    succeed(newNode("/live"), node("/k", ZXID, 0));
    assertThat(run(node("/live", ZXID, 0))).isEqualTo(failed(Code.NODE_EXISTS));
    assertThat(run(node("/live/a", ZXID, 0))).isEqualTo(failed(Code.NO_AUTH));
    assertThat(run(node("/zookeeper/a", ZXID, 0))).isEqualTo(failed(Code.NO_AUTH));
    succeed(delete(FENCE));
    assertThat(run(node("/k/a", ZXID, 0))).isEqualTo(failed(Code.NO_AUTH));
    succeed(node("/j", ZXID, 0), delete("/j"), newNode("/j"));
    assertThat(run(node("/j/a", ZXID, 0))).isEqualTo(failed(Code.NO_AUTH));
  }

  @Test
  void anImportNeedsARingAndTheRightToAdministerItAndTheRoot() {
    succeed(new Request.SetAcl(ZnodePath.RING, NO_ADMIN, -1));
    assertThat(run(node("/k", ZXID, 0))).isEqualTo(failed(Code.NO_AUTH));
    succeed(delete(FENCE), delete(ZnodePath.RING));
    assertThat(run(node("/", ZXID, 0))).isEqualTo(failed(Code.NO_AUTH));
    succeed(newNode(ZnodePath.RING), new Request.SetAcl("/", NO_ADMIN, -1));
    assertThat(run(node("/k", ZXID, 0))).isEqualTo(failed(Code.NO_AUTH));
    assertThat(replica.machine.state().tree().imports()).isEqualTo(Imports.NONE);
    assertThat(EnvelopeCodec.obstacle(node("/k", ZXID, 0), 3, true)).isEqualTo(Code.UNIMPLEMENTED);
  }

  @Test
  void impossibleNumbersAreRefusedAndAFailedMultiRaisesNothing() {
    for (long zxid : List.of(-5L, Imports.ZXID_LIMIT, Long.MAX_VALUE - 1)) {
      assertThat(run(node("/k", zxid, 0))).isEqualTo(failed(Code.BAD_ARGUMENTS));
    }
    assertThat(run(node("/k", 1, Long.MIN_VALUE + 1))).isEqualTo(failed(Code.BAD_ARGUMENTS));
    assertThat(run(new Request.Multi(List.of(node("/", ZXID, 0), delete("/none")))))
        .isInstanceOf(Result.MultiFailed.class);
    assertThat(replica.machine.state().tree().imports()).isEqualTo(Imports.NONE);
  }

  @Test
  void aContainerWaitsForItsChildrenUntilTheImportEnds() {
    succeed(node("/k", ZXID, Znode.CONTAINER));
    Request reap = new Request.DeleteContainer("/k");
    assertThat(replica.apply(0, 0, 0, reap).result()).isEqualTo(failed(Code.NOT_EMPTY));
    succeed(delete(FENCE));
    assertThat(replica.apply(0, 0, 0, reap).result()).isEqualTo(new Result.Deleted());
  }

  @Test
  void anExportRevealsNoMaskedDigestAndNoNodeOfTheRing() {
    succeed(newNode("/a"), new Request.SetAcl("/a", NO_ADMIN, -1));
    State state = replica.machine.state();
    Caller ben = new Caller(1, List.of("digest:ben:hash"));
    assertThat(state.read(new ReadRequest.Export("/a"), ben)).isInstanceOf(Result.Data.class);
    assertThat(state.read(new ReadRequest.Export(FENCE), ben)).isEqualTo(failed(Code.NO_AUTH));
    assertThat(state.read(new ReadRequest.Export("/a"), new Caller(1, List.of())))
        .isEqualTo(failed(Code.NO_AUTH));
  }
}
