package dev.assay.server.node;

import static dev.assay.server.node.NodeFixture.words;
import static dev.assay.server.node.NodeFixture.write;
import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.server.client.ClientReply;
import dev.assay.server.client.ClientRequest;
import dev.assay.server.env.Event;
import dev.assay.server.tree.Code;
import dev.assay.server.tree.CreateMode;
import dev.assay.server.tree.Envelope;
import dev.assay.server.tree.EnvelopeCodec;
import dev.assay.server.tree.Request;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A tree with room for three nodes of 10 kB. */
class TreeLimitTest {
  private static final long LIMIT = 35_000;

  private final NodeFixture fixture =
      new NodeFixture(
          ServerSettings.of(1000).withLimits(new ClientLimits(9, 99, 1 << 20, 1 << 20, LIMIT)));

  TreeLimitTest() {
    var _ = fixture.open(1);
  }

  private static Request.Single create(String path) {
    return new Request.Create(path, new byte[10_000], CreateMode.PERSISTENT, false);
  }

  private static Request.Single set(String path, int bytes) {
    return new Request.SetData(path, new byte[bytes], -1);
  }

  private String answer(Request request) {
    fixture.send(1, write(1, request));
    fixture.broadcast.deliverAll();
    assertThat(fixture.node.inconsistencies()).isEmpty();
    return words(fixture.take(1)).getFirst().substring(2);
  }

  private void fill() {
    List.of("/a", "/b", "/c").forEach(path -> assertThat(answer(create(path))).isEqualTo("OK"));
  }

  @Test
  void aFullTreeRefusesGrowthAndNothingElse() {
    fill();
    assertThat(answer(create("/d"))).isEqualTo("BAD_ARGUMENTS");
    assertThat(answer(set("/a", 20_000))).isEqualTo("BAD_ARGUMENTS");
    assertThat(answer(create("/a"))).isEqualTo("NODE_EXISTS");
    assertThat(answer(set("/a", 10_000))).isEqualTo("OK");
    assertThat(answer(new Request.Delete("/a", -1))).isEqualTo("OK");
    assertThat(answer(create("/d"))).isEqualTo("OK");
  }

  @Test
  void sessionsWithoutAConnectionAreBoundedAndCanStillBeResumed() {
    ClientReply.Connected early = fixture.open(2);
    for (long id = 3; id <= 10_000; id++) {
      var _ = fixture.open(id);
      fixture.node.on(new Event.ClientGone(id));
    }
    fixture.send(10_001, new ClientRequest.Connect(0, 4000, 0, new byte[16]));
    assertThat(fixture.env.closed).containsExactly(10_001L);
    fixture.attach(10_002, early);
    fixture.broadcast.deliverAll();
    assertThat(words(fixture.take(10_002))).containsExactly("connected");
  }

  @Test
  void aMultiCountsAsAWhole() {
    fill();
    assertThat(answer(new Request.Multi(List.of(new Request.Check("/a", 0), create("/d")))))
        .isEqualTo("[OK, BAD_ARGUMENTS]");
    assertThat(answer(new Request.Multi(List.of(create("/d"), new Request.Delete("/a", -1)))))
        .isEqualTo("OK");
  }

  @Test
  void requestsThatAreOrderedAndNotAppliedCount() {
    TreeLimit limit = new TreeLimit(fixture.env, LIMIT);
    List<Request> ordered =
        IntStream.range(0, 5)
            .mapToObj(n -> new Envelope(1, 1, n + 1, List.of(), 0, 0, create("/n" + n)))
            .map(each -> limit.admitted(EnvelopeCodec.draft(each, 3), fixture.node.state()))
            .map(draft -> EnvelopeCodec.decode(draft).request())
            .toList();
    assertThat(ordered.subList(0, 3)).allMatch(Request.Create.class::isInstance);
    assertThat(ordered.subList(3, 5)).containsOnly(new Request.Refused(Code.BAD_ARGUMENTS));
  }

  @Test
  void aReplicaAppliesWhatTheLeaderAdmittedWhateverItsOwnLimit() {
    fill();
    Envelope admitted = new Envelope(1, 1, 4, List.of(), 0, 3, create("/d"));
    fixture.broadcast.deliverRaw(EnvelopeCodec.encode(admitted));
    assertThat(fixture.node.state().footprint()).isGreaterThan(LIMIT);
    assertThat(fixture.version("/d")).isZero();
  }
}
