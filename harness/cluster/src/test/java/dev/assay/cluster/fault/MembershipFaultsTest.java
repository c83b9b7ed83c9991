package dev.assay.cluster.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.assay.core.fault.ActionKind;
import dev.assay.core.fault.Evidence;
import dev.assay.core.fault.FaultAction;
import dev.assay.core.machine.Machine;
import dev.assay.core.spi.SystemUnderTest.Membership;
import dev.assay.core.spi.SystemUnderTest.NodePlan;
import dev.assay.history.fault.FaultFields;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** Changes of members on nodes without processes, and on a clock that only sleeps advance. */
class MembershipFaultsTest {
  private static final List<String> ALL = List.of("n1", "n2", "n3");

  private final Map<String, PretendedNode> nodes = new TreeMap<>();
  private final List<String> members = new ArrayList<>(ALL);
  private final List<String> calls = new ArrayList<>();
  private final NodeFaults processes;
  private final MembershipFaults faults;

  /** What a node answers when asked for the members. */
  private Function<String, List<String>> listing = _ -> List.copyOf(members);

  private BooleanSupplier mayJoin = () -> true;
  private List<String> removers = ALL;
  private Supplier<Duration> calm = () -> Duration.ofDays(1);
  private boolean afterStart;
  private long nanos;

  MembershipFaultsTest() throws IOException {
    for (String name : ALL) {
      PretendedNode node = new PretendedNode(name);
      node.changeMembersWith(new Hooks());
      nodes.put(name, node);
      var _ = node.start();
    }
    processes = new NodeFaults(nodes, new NodeFaultsTest.Killing());
    faults = new MembershipFaults(processes, () -> calm.get());
  }

  private PretendedNode node(String name) {
    return Objects.requireNonNull(nodes.get(name));
  }

  private Evidence take(FaultFamily.Step step, Map<String, Object> parameters) {
    InvocationHandler clock =
        (_, method, arguments) -> {
          nanos += method.getName().equals("sleep") ? ((Duration) arguments[0]).toNanos() : 0;
          return switch (method.getName()) {
            case "nanos" -> nanos;
            case "sleep" -> null;
            default -> method.invoke(Machine.real(), arguments);
          };
        };
    InvocationHandler entering =
        (proxy, method, arguments) ->
            method.isDefault()
                ? InvocationHandler.invokeDefault(proxy, method, arguments)
                : clock.invoke(proxy, method, arguments);
    var machine =
        (Machine)
            Proxy.newProxyInstance(
                Machine.class.getClassLoader(), new Class<?>[] {Machine.class}, entering);
    var action = new FaultAction(1, ActionKind.MEMBERSHIP, List.of("n3"), List.of(), parameters);
    List<Evidence> seen = new ArrayList<>();
    machine.enter(() -> assertThatCode(() -> seen.add(step.of(action))).doesNotThrowAnyException());
    return seen.getFirst();
  }

  @Test
  void theChosenNodeIsAskedAndTheMemberReturnsEmpty() {
    Map<String, Object> self = Map.of(FaultAction.ASKED, List.of("n3"));
    assertThat(take(faults::inject, self).proof()).startsWith("n3 was asked to remove n3");
    assertThat(node("n3").erasures()).isOne();
    assertThat(take(faults::heal, self).proven()).isTrue();
    assertThat(calls).containsExactly("n3 leave", "n1 join");
    assertThat(node("n3").runs()).isTrue();
    assertThat(node("n3").excuses().isEmpty()).isTrue();
  }

  @Test
  void aLeaderThatAloneAcceptsChangesIsAskedToRemoveItself() {
    removers = List.of("n3");
    assertThat(take(faults::inject, Map.of()).proven()).isTrue();
    assertThat(calls).containsExactly("n1 leave", "n2 leave", "n3 leave");
  }

  @Test
  void aMemberThatRefusesTooIsAskedOnlyInItsTurn() {
    removers = List.of();
    assertThat(take(faults::inject, Map.of()).proven()).isFalse();
    assertThat(calls)
        .startsWith("n1 leave", "n2 leave", "n3 leave", "n1 leave", "n2 leave", "n3 leave");
  }

  @Test
  void anAcceptedJoinIsNeitherPolledNorRepeatedDuringOtherFaults() {
    Map<String, Object> during = Map.of(FaultAction.DURING_JOIN, true);
    assertThat(take(faults::inject, during).proven()).isTrue();
    long healedNanos = nanos + Duration.ofSeconds(10).toNanos();
    calm = () -> Duration.ofNanos(Math.max(0, nanos - healedNanos));
    List<Long> polls = new ArrayList<>();
    listing =
        _ -> {
          polls.add(nanos);
          return List.copyOf(members);
        };
    assertThat(take(faults::heal, during).proven()).isTrue();
    assertThat(calls).containsExactly("n1 leave", "n1 join");
    assertThat(polls).isNotEmpty().allMatch(at -> at > healedNanos);
  }

  @Test
  void aListThatLacksTheMemberBeforeItsRemovalProvesNothing() {
    listing = List::of;
    assertThat(take(faults::inject, Map.of()).wasSkipped()).isTrue();
    assertThat(calls).isEmpty();
    assertThat(node("n3").erasures()).isZero();
    assertThat(node("n3").runs()).isTrue();
  }

  @Test
  void aListThatLacksOtherMembersDoesNotProveTheRemoval() {
    listing = asked -> calls.isEmpty() ? ALL : List.of(asked);
    assertThat(take(faults::inject, Map.of()).proof()).contains("no other member was removed");
    assertThat(node("n3").erasures()).isZero();
  }

  @Test
  void oneNodesWordIsNotEnoughAndALateRemovalIsCompletedByTheHeal() {
    listing = asked -> asked.equals("n2") ? ALL : List.copyOf(members);
    assertThat(take(faults::inject, Map.of()).proven()).isFalse();
    assertThat(node("n3").erasures()).isZero();
    listing = _ -> List.copyOf(members);
    assertThat(take(faults::heal, Map.of()).proven()).isTrue();
    assertThat(node("n3").erasures()).isOne();
    assertThat(members).containsExactlyElementsOf(ALL);
  }

  @Test
  void listsThatShowTheMemberDoNotEndTheRequestsWhileItDoesNotServe() {
    assertThat(take(faults::inject, Map.of()).proven()).isTrue();
    listing = _ -> ALL;
    node("n3").awaitQuorum();
    assertThat(take(faults::heal, Map.of()).proven()).isFalse();
    assertThat(calls).filteredOn("n1 join"::equals).hasSizeGreaterThan(2);
  }

  @Test
  void aRemovedNodeThatCrashesIsNotExcused() {
    Map<String, Object> linger = Map.of(FaultAction.LINGER, true);
    assertThat(take(faults::inject, linger).proven()).isTrue();
    FaultyNode.Life life = node("n3").running().orElseThrow();
    node("n3").end(139);
    assertThat(take(faults::heal, linger).proven()).isTrue();
    assertThat(node("n3").provoked(life)).isFalse();
  }

  @Test
  void aServerThatAddsOnlyRunningNodesGetsItsMemberBack() {
    mayJoin = node("n3")::runs;
    assertThat(take(faults::inject, Map.of()).proven()).isTrue();
    assertThat(take(faults::heal, Map.of()).proven()).isTrue();
  }

  @Test
  void aNodeThatMustRunWhenItIsAddedJoinsAtTheFirstRequest() {
    afterStart = true;
    mayJoin = node("n3")::runs;
    assertThat(take(faults::inject, Map.of()).proven()).isTrue();
    assertThat(take(faults::heal, Map.of()).proven()).isTrue();
    assertThat(calls).containsExactly("n1 leave", "n3 prepared", "n1 join");
    assertThat(Duration.ofNanos(nanos)).isLessThan(Duration.ofSeconds(2));
  }

  @Test
  void aJoinThatIsNeverAcceptedIsRecordedAsRefused() {
    mayJoin = () -> false;
    assertThat(take(faults::inject, Map.of()).proven()).isTrue();
    Evidence heal = take(faults::heal, Map.of());
    assertThat(heal.proven()).isFalse();
    assertThat(heal.details()).containsKey(FaultFields.REFUSED);
  }

  @Test
  void listsFromBeforeTheRemovalDoNotProveTheJoin() {
    removeAndRestartTheOthers();
    long electedNanos = nanos + Duration.ofSeconds(3).toNanos();
    mayJoin = () -> nanos > electedNanos;
    listing = asked -> mayJoin.getAsBoolean() || asked.equals("n3") ? List.copyOf(members) : ALL;
    assertThat(take(faults::heal, Map.of()).proven()).isTrue();
    assertThat(members).containsExactlyElementsOf(ALL);
  }

  @Test
  void suchListsLeaveTheJoinUnprovenWhileAnotherFaultLasts() {
    removeAndRestartTheOthers();
    calm = () -> Duration.ZERO;
    mayJoin = () -> false;
    listing = asked -> asked.equals("n3") ? List.of() : ALL;
    Evidence heal = take(faults::heal, Map.of());
    assertThat(heal.proven()).isFalse();
    assertThat(heal.proof()).contains("n3 does not list itself");
    assertThat(heal.details()).doesNotContainKeys(FaultFields.LISTED, FaultFields.REFUSED);
  }

  @Test
  void afterARestartTheMembersOwnListProvesItsJoinAtOnce() {
    removeAndRestartTheOthers();
    assertThat(take(faults::heal, Map.of()).proven()).isTrue();
    assertThat(Duration.ofNanos(nanos)).isLessThan(Duration.ofSeconds(2));
  }

  @Test
  void aMemberThatCannotListJoinsAfterARestartAllTheSame() {
    removeAndRestartTheOthers();
    listing = asked -> asked.equals("n3") ? List.of() : List.copyOf(members);
    assertThat(take(faults::heal, Map.of()).proven()).isTrue();
    assertThat(calls).containsExactly("n1 leave", "n3 prepared", "n1 join");
  }

  @Test
  void listsFromBeforeAnEarlierJoinDoNotCostTheMemberItsData() {
    removers = List.of();
    long electedNanos = Duration.ofSeconds(3).toNanos();
    listing =
        _ -> {
          if (calls.isEmpty()) {
            restartTheOthers();
          }
          return calls.isEmpty() || nanos > electedNanos ? ALL : List.of("n1", "n2");
        };
    assertThat(take(faults::inject, Map.of()).proven()).isFalse();
    assertThat(node("n3").erasures()).isZero();
  }

  private void removeAndRestartTheOthers() {
    afterStart = true;
    assertThat(take(faults::inject, Map.of()).proven()).isTrue();
    restartTheOthers();
  }

  private void restartTheOthers() {
    for (String name : List.of("n1", "n2")) {
      node(name).end(137);
      assertThatCode(node(name)::start).doesNotThrowAnyException();
    }
  }

  private final class Hooks implements Membership {
    @Override
    public List<String> members(NodePlan asked) {
      return listing.apply(asked.name());
    }

    @Override
    public boolean joinsAfterStart() {
      return afterStart;
    }

    @Override
    public void prepareJoin(NodePlan member) {
      calls.add(member.name() + " prepared");
    }

    @Override
    public void leave(NodePlan member, NodePlan asked) throws IOException {
      calls.add(asked.name() + " leave");
      if (!removers.contains(asked.name())) {
        throw new IOException("not the leader");
      }
      members.remove(member.name());
    }

    @Override
    public void join(NodePlan member, NodePlan asked) throws IOException {
      calls.add(asked.name() + " join");
      if (!mayJoin.getAsBoolean()) {
        throw new IOException("a change is in progress");
      }
      members.add(member.name());
    }
  }
}
