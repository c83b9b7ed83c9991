package dev.assay.server.tree;

import static dev.assay.server.tree.Replica.newNode;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/** Each kind of inconsistent state is reported. */
final class StateCheckTest {
  private static final Session SESSION = Session.opened(1, 4000, Replica.PASSWORD);

  /** A way to spoil a state, and what is said of it. */
  record Spoilt(String said, UnaryOperator<State> how) {
    @Override
    public String toString() {
      return said;
    }
  }

  private static State sound() {
    Replica replica = new Replica();
    replica.run(newNode("/p"));
    replica.run(newNode("/p/child"));
    replica.run(newNode("/e", CreateMode.EPHEMERAL));
    return replica.machine.state();
  }

  private static State with(State state, String path, Znode node) {
    return state.with(state.tree().replaced(path, node), state.sessions());
  }

  private static Znode node(State state, String path) {
    Znode node = state.tree().find(path);
    if (node == null) {
      throw new AssertionError("no node " + path);
    }
    return node;
  }

  private static State without(State state, String path) {
    return state.with(
        new Tree(
            state.tree().nodes().minus(path),
            state.tree().expiring(),
            state.tree().footprint() - Tree.cost(path, state.tree().existing(path)),
            Imports.NONE,
            state.tree().hasQuotas()),
        state.sessions());
  }

  private static State withSessions(State state, TreePMap<Long, Session> sessions) {
    return state.with(state.tree(), sessions);
  }

  private static Stream<Spoilt> spoilt() {
    return Stream.of(
        new Spoilt("there is no node /zookeeper/config", s -> without(s, "/zookeeper/config")),
        new Spoilt("/p/child is not counted by a parent znode", s -> without(s, "/p")),
        new Spoilt("/p has a wrong child count", s -> without(s, "/p/child")),
        new Spoilt(
            "/p/child is not counted by a parent znode",
            s -> with(s, "/p", node(s, "/p").withChildDeleted(3))),
        new Spoilt(
            "/e is ephemeral, but no open session lists it",
            s -> withSessions(s, TreePMap.empty())),
        new Spoilt(
            "/e is ephemeral, but no open session lists it",
            s -> withSessions(s, s.sessions().plus(1L, SESSION))),
        new Spoilt(
            "/e is ephemeral and has children",
            s -> with(s, "/e", node(s, "/e").withChildCreated(4))),
        new Spoilt(
            "/p/child has an mzxid or pzxid below its czxid or above the last applied zxid",
            s -> with(s, "/p/child", node(s, "/p/child").withData(new byte[0], 99, 1003))),
        new Spoilt(
            "/p/child has an mtime before its ctime or in the future",
            s -> with(s, "/p/child", node(s, "/p/child").withData(new byte[0], 4, 7))),
        new Spoilt(
            "/p has more children than were ever created under it",
            s -> with(s, "/p", node(s, "/p").withChildren(1, 2, 0))),
        new Spoilt(
            "session 1 lists an ephemeral znode that it does not own",
            s ->
                withSessions(
                    s,
                    s.sessions()
                        .plus(1L, SESSION.withEphemerals(TreePSet.from(List.of("/e", "/p")))))),
        new Spoilt(
            "session 7 exists, but its id was never issued",
            s ->
                withSessions(s, s.sessions().plus(7L, Session.opened(7, 4000, Replica.PASSWORD)))));
  }

  @ParameterizedTest
  @MethodSource("spoilt")
  void reportsInconsistencies(Spoilt each) {
    assertThat(each.how().apply(sound()).inconsistencies(4)).contains(each.said());
  }

  @Test
  void reportsNothingForAConsistentState() {
    assertThat(sound().inconsistencies(4)).isEmpty();
    assertThat(State.initial().inconsistencies(0)).isEmpty();
  }

  @Test
  void theReportIsBounded() {
    State state = sound();
    for (int index = 0; index < 100; index++) {
      state = with(state, "/lost-" + index, node(state, "/p/child"));
    }
    assertThat(state.inconsistencies(4)).hasSizeBetween(1, 50);
  }

  @Test
  void theQuotaFlagFollowsCreatesDeletesAndSnapshots() {
    Replica replica = new Replica();
    List<Boolean> flags = new ArrayList<>();
    for (Request request :
        List.of(
            newNode("/a"),
            newNode("/zookeeper/quota/a"),
            newNode("/zookeeper/quota/b"),
            new Request.Delete("/a", -1),
            new Request.Delete("/zookeeper/quota/a", -1),
            new Request.Delete("/zookeeper/quota/b", -1))) {
      replica.run(request);
      flags.add(replica.machine.state().tree().hasQuotas());
      StateMachine copy = new StateMachine(Set.of());
      copy.restore(replica.machine.position(), replica.machine.snapshot());
      assertThat(copy.state().tree().hasQuotas()).isEqualTo(flags.getLast());
    }
    assertThat(flags).containsExactly(false, true, true, true, true, false);
  }

  @Test
  void reportsAStaleQuotaFlag() {
    State stale = with(sound(), "/zookeeper/quota/p", node(sound(), "/p/child"));
    assertThat(stale.inconsistencies(4))
        .contains("the tree's quota flag disagrees with /zookeeper/quota");
  }
}
