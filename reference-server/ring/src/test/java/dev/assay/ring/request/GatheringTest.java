package dev.assay.ring.request;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.ring.view.Ensemble;
import dev.assay.ring.view.View;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.jute.BinaryInputArchive;
import org.apache.zookeeper.MultiResponse;
import org.apache.zookeeper.OpResult;
import org.apache.zookeeper.proto.CheckWatchesRequest;
import org.apache.zookeeper.proto.ExistsResponse;
import org.apache.zookeeper.proto.GetChildren2Response;
import org.apache.zookeeper.proto.GetChildrenRequest;
import org.apache.zookeeper.proto.GetEphemeralsRequest;
import org.apache.zookeeper.proto.GetEphemeralsResponse;
import org.apache.zookeeper.proto.SetWatches2;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** What all ensembles are asked, and what becomes of their answers. */
final class GatheringTest {
  private static final View VIEW =
      new View(
          3, 64, List.of(new Ensemble("east", 1, List.of()), new Ensemble("west", 1, List.of())));

  private static final Positions POSITIONS = new Positions();

  private final String east = RouteTest.owned("east", VIEW);
  private final String west = RouteTest.owned("west", VIEW);

  private static SortedMap<String, byte[]> answers(byte[] east, byte[] west) {
    SortedMap<String, byte[]> answers = new TreeMap<>();
    answers.put("east", east);
    answers.put("west", west);
    return answers;
  }

  @Test
  void keysAreListedByTheirOwners() throws IOException {
    Asked asked = Records.asked(Operation.GET_CHILDREN2, new GetChildrenRequest("/", false));
    Gathering gathering = new Gathering(asked, VIEW, POSITIONS, _ -> true);
    assertThat(gathering.frames().values()).containsExactly(asked.frame(), asked.frame());
    // West still holds a key of east, and has ZooKeeper's own nodes too.
    List<String> ofWest = List.of(west.substring(1), east.substring(1), "zookeeper");
    GetChildren2Response eastern =
        new GetChildren2Response(List.of("zookeeper"), Records.stat(0, 3, 1));
    byte[] merged =
        gathering.merged(
            answers(
                Records.reply(0, eastern),
                Records.reply(0, new GetChildren2Response(ofWest, Records.stat(0, 5, 3)))));
    GetChildren2Response answer = Records.body(merged, new GetChildren2Response());
    assertThat(answer.getChildren()).containsExactly(west.substring(1), "zookeeper");
    assertThat(answer.getStat()).isEqualTo(Records.stat(0, 8, 2));
  }

  @Test
  void theFirstRefusalIsTheAnswer() {
    Asked asked = Records.asked(Operation.GET_CHILDREN, new GetChildrenRequest("/", false));
    byte[] refusal = Records.reply(-102);
    byte[] list = Records.reply(0, new GetEphemeralsResponse(List.of()));
    assertThat(new Gathering(asked, VIEW, POSITIONS, _ -> true).merged(answers(list, refusal)))
        .isEqualTo(refusal);
    Asked check = Records.asked(Operation.CHECK_WATCHES, new CheckWatchesRequest("/", 1));
    byte[] none = Records.reply(-121);
    byte[] there = Records.reply(0);
    assertThat(new Gathering(check, VIEW, POSITIONS, _ -> true).merged(answers(none, there)))
        .isEqualTo(there);
    assertThat(new Gathering(check, VIEW, POSITIONS, _ -> true).merged(answers(none, none)))
        .isEqualTo(none);
  }

  @Test
  void theNodeOfTheSessionIsNotAmongItsEphemerals() throws IOException {
    Asked asked = Records.asked(Operation.GET_EPHEMERALS, new GetEphemeralsRequest("/"));
    byte[] merged =
        new Gathering(asked, VIEW, POSITIONS, _ -> true)
            .merged(
                answers(
                    Records.reply(
                        0, new GetEphemeralsResponse(List.of(east + "/e", RingNodes.session(5)))),
                    Records.reply(0, new GetEphemeralsResponse(List.of(west + "/w")))));
    assertThat(Records.body(merged, new GetEphemeralsResponse()).getEphemerals())
        .containsExactlyInAnyOrder(east + "/e", west + "/w");
  }

  @Test
  void watchesGoToTheOwnersAndDeliverAllMissedEvents() throws IOException {
    Asked asked =
        Records.asked(
            Operation.SET_WATCHES2,
            new SetWatches2(
                1234,
                List.of(east, west, "/"),
                List.of(west + "/x"),
                List.of("/", east),
                List.of(west),
                List.of("/")));
    SortedMap<String, byte[]> frames = new Gathering(asked, VIEW, POSITIONS, _ -> true).frames();
    assertThat(watches(frames.get("east")))
        .isEqualTo(
            new SetWatches2(
                0, List.of(east, "/"), List.of(), List.of("/", east), List.of(), List.of("/")));
    assertThat(watches(frames.get("west")))
        .isEqualTo(
            new SetWatches2(
                0, List.of(west), List.of(west + "/x"), List.of("/"), List.of(west), List.of("/")));
  }

  @Test
  void onlyTheAffectedEnsemblesAreQueried() {
    Asked none =
        Records.asked(
            Operation.SET_WATCHES2,
            new SetWatches2(5, List.of(east), List.of(), List.of(), List.of(), List.of()));
    assertThat(new Gathering(none, VIEW, POSITIONS, _ -> true).frames()).containsOnlyKeys("east");
    Asked ephemerals = Records.asked(Operation.GET_EPHEMERALS, new GetEphemeralsRequest("/"));
    assertThat(new Gathering(ephemerals, VIEW, POSITIONS, _ -> false).frames())
        .containsOnlyKeys("east");
    Asked keys = Records.asked(Operation.GET_CHILDREN, new GetChildrenRequest("/", false));
    assertThat(new Gathering(keys, VIEW, POSITIONS, _ -> false).frames())
        .containsOnlyKeys("east", "west");
  }

  private static SetWatches2 watches(byte @Nullable [] frame) throws IOException {
    byte[] whole = Objects.requireNonNull(frame);
    SetWatches2 watches = new SetWatches2();
    ByteArrayInputStream in = new ByteArrayInputStream(whole, 8, whole.length - 8);
    watches.deserialize(BinaryInputArchive.getArchive(in), "test");
    return watches;
  }

  @Test
  void sessionIdsAreLocatedInAReply() {
    Asked asked = Records.asked(Operation.EXISTS, new GetChildrenRequest(west, false));
    assertThat(owners(asked, Records.reply(0, new ExistsResponse(Records.stat(17, 1, 1)))))
        .containsExactly(17L);
    for (long none : List.of(0L, Long.MIN_VALUE, 0xffL << 56 | 5)) {
      byte[] reply = Records.reply(0, new ExistsResponse(Records.stat(none, 1, 1)));
      assertThat(owners(asked, reply)).isEmpty();
    }
    MultiResponse several = new MultiResponse();
    several.add(new OpResult.CreateResult("/a", Records.stat(4, 1, 1)));
    several.add(new OpResult.DeleteResult());
    several.add(new OpResult.SetDataResult(Records.stat(5, 1, 1)));
    assertThat(owners(Records.multi(), Records.reply(0, several))).containsExactly(4L, 5L);
  }

  private static List<Long> owners(Asked asked, byte[] reply) {
    return NodeOwners.places(asked, reply).stream()
        .map(place -> NodeOwners.at(reply, place))
        .toList();
  }
}
