package dev.assay.server.paxos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** What "Paxos Made Simple" claims of one decision, each by the name that it has there. */
final class PaxosMadeSimpleTest {
  private static final int SEEDS = 3_000;

  /** Looks at many plays; at least some of them must have something to look at. */
  private static void inEveryPlay(Consumer<Synod> claim) {
    int chosen = 0;
    for (long seed = 1; seed <= SEEDS; seed++) {
      Synod synod = new Synod(seed);
      chosen += synod.chosen().size() > 1 ? 1 : 0;
      try {
        claim.accept(synod);
      } catch (AssertionError broken) {
        throw new AssertionError("seed " + seed, broken);
      }
    }
    assertThat(chosen).as("plays in which several proposals are chosen").isGreaterThan(SEEDS / 20);
  }

  @Test
  void p1AnAcceptorAcceptsTheFirstProposalThatItReceives() {
    Acceptor<String> acceptor = new Acceptor<>();
    assertThat(acceptor.accept(new Proposal<>(3, "first"))).isTrue();
    assertThat(acceptor.accepted()).isEqualTo(new Proposal<>(3, "first"));
  }

  @Test
  void p1aAnAcceptorAcceptsUnlessItHasPromisedAGreaterNumber() {
    Acceptor<String> acceptor = new Acceptor<>();
    assertThat(acceptor.promise(5)).isTrue();
    assertThat(acceptor.accept(new Proposal<>(4, "late"))).isFalse();
    assertThat(acceptor.accepted()).isNull();
    assertThat(acceptor.accept(new Proposal<>(5, "asked for"))).isTrue();
    assertThat(acceptor.promise(4)).isFalse();
    assertThat(acceptor.accept(new Proposal<>(6, "greater"))).isTrue();
    assertThat(acceptor.accepted()).isEqualTo(new Proposal<>(6, "greater"));
  }

  @Test
  void p2AllProposalsThatAreChosenHaveOneValue() {
    inEveryPlay(synod ->
        assertThat(synod.chosen().stream().map(synod.issued::get).distinct().count())
            .isLessThanOrEqualTo(1));
  }

  @Test
  void p2aProposalsAcceptedAboveAChosenOneHaveItsValue() {
    inEveryPlay(synod ->
        synod
            .chosen()
            .forEach(number ->
                assertThat(synod.accepted.tailMap(number).keySet())
                    .allMatch(above -> value(synod, above).equals(value(synod, number)))));
  }

  @Test
  void p2bProposalsIssuedAboveAChosenOneHaveItsValue() {
    inEveryPlay(synod ->
        synod
            .chosen()
            .forEach(number ->
                assertThat(synod.issued.tailMap(number).values())
                    .allMatch(value(synod, number)::equals)));
  }

  private static String value(Synod synod, long number) {
    return String.valueOf(synod.issued.get(number));
  }

  @Test
  void p2cAProposalHasTheValueOfTheHighestThatAMajorityHadAccepted() {
    inEveryPlay(synod ->
        synod.issued.forEach((number, value) -> {
          Map<Integer, @Nullable Proposal<String>> majority =
              synod.promises.getOrDefault(number, Map.of());
          assertThat(majority).hasSize(Synod.QUORUM);
          @Nullable Proposal<String> highest = null;
          for (@Nullable Proposal<String> before : majority.values()) {
            if (before != null && (highest == null || before.number() > highest.number())) {
              highest = before;
            }
          }
          assertThat(value).isEqualTo(highest == null ? "of " + number : highest.value());
        }));
  }

  @Test
  void aProposerProposesNothingBeforeAMajorityHasPromised() {
    Proposer<String> proposer = new Proposer<>(1, Synod.QUORUM);
    proposer.promised(1, null);
    proposer.promised(2, null);
    proposer.promised(2, null);
    assertThat(proposer.mayPropose()).isFalse();
    assertThatIllegalStateException().isThrownBy(() -> proposer.proposal("too early"));
  }

  @Test
  void aLearnerLearnsOnlyWhatAMajorityHasAcceptedUnderOneNumber() {
    Learner learner = new Learner(Synod.QUORUM);
    learner.accepted(1, 4);
    learner.accepted(2, 4);
    learner.accepted(3, 7);
    assertThat(learner.chosen()).isFalse();
    learner.accepted(4, 4);
    learner.accepted(4, 7);
    assertThat(learner.chosen()).isFalse();
    learner.accepted(5, 7);
    assertThat(learner.chosen()).isTrue();
    inEveryPlay(synod -> {
      List<Long> chosen = synod.chosen();
      assertThat(synod.learned == 0 || chosen.contains(synod.learned)).isTrue();
    });
  }
}
