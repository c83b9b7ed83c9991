package dev.assay.core.steer;

import static dev.assay.core.steer.SteeredClients.RATE;
import static dev.assay.core.steer.SteeredClients.client;
import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.history.Entry;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** The pace of steered clients, the reads that are added, and who is replaced when. */
final class ClientSteeringTest {
  private final SteeredClients clients = warm(true);
  private final ClientSteering steering = clients.steering;

  /** After a while, every client has started and every node has answered. */
  private static SteeredClients warm(boolean keyed) {
    var clients = new SteeredClients(keyed);
    clients.run(2_000);
    return clients;
  }

  private static List<Entry> writes(List<Entry> sent) {
    return sent.stream().filter(each -> each.f().equals("write")).toList();
  }

  private static List<Entry> of(int client, List<Entry> sent) {
    return sent.stream().filter(each -> client(each) == client).toList();
  }

  @Test
  void theRateHoldsOnAverageInEveryMixThatSends() {
    for (Mix mix : List.of(Mix.USUAL, Mix.BURST)) {
      steering.mix(mix);
      assertThat(clients.run(20_000).size()).as(mix.name()).isBetween(19 * RATE, 21 * RATE);
    }
  }

  @Test
  void aBurstSpendsAtMostTheRateOfFiveIdleSeconds() {
    steering.mix(Mix.IDLE);
    assertThat(clients.run(30_000)).isEmpty();
    steering.mix(Mix.BURST);
    List<Entry> sent = clients.run(1_000);
    assertThat(writes(sent)).isEqualTo(sent).hasSizeBetween(6 * RATE - 2, 6 * RATE + 2);
  }

  @Test
  void aSearchLetsBurstsExceedTheRateButNotTheUsualMix() {
    steering.search();
    assertThat(clients.run(10_000).size()).isLessThan(2 * 11 * RATE);
    steering.mix(Mix.BURST);
    assertThat(clients.run(10_000).size()).isGreaterThan(20 * 10 * RATE);
  }

  @Test
  void inASearchTheClientsOfANodeThatKeepsRefusingRetryTenTimesASecondUntilItServes() {
    steering.search();
    steering.mix(Mix.READONLY);
    clients.refusing.add("n3");
    steering.check(false);
    assertThat(of(2, clients.run(2_000))).hasSizeBetween(20, 26);
    assertThat(steering.checked()).isFalse();
    clients.refusing.clear();
    clients.run(150);
    assertThat(steering.checked()).isTrue();
  }

  @Test
  void aQuotaIsWrittenExactlyByTheLeadersWriter() {
    steering.mix(Mix.IDLE);
    steering.wanted.quota(7, clients.now());
    List<Entry> sent = clients.run(2_000);
    assertThat(writes(of(3, sent))).isEqualTo(sent).hasSize(7);
    assertThat(steering.wanted.acknowledged()).isEqualTo(7);
  }

  @Test
  void aTailReachesALeaderThatIsCutOff() {
    steering.mix(Mix.IDLE);
    clients.isolate("n1");
    assertThat(clients.run(1_000)).isEmpty();
    steering.wanted.tail(4);
    List<Entry> sent = clients.run(1_000);
    assertThat(writes(sent)).hasSize(4).allMatch(each -> client(each) % 3 == 0);
  }

  @Test
  void aCheckReadsTheLatestKeysOnEveryNodeNewestFirst() {
    List<String> keys = writes(clients.run(1_000)).stream().map(Entry::key).toList().reversed();
    steering.mix(Mix.READONLY);
    steering.check(false);
    assertThat(steering.checked()).isFalse();
    assertThat(steering.nodes.allAnswered()).isFalse();
    List<Entry> sent = clients.run(1_000);
    for (int node = 0; node < 3; node++) {
      int first = node;
      assertThat(sent.stream().filter(each -> client(each) % 3 == first).limit(4))
          .map(Entry::key)
          .isEqualTo(keys.subList(0, 4));
    }
    assertThat(writes(sent)).isEmpty();
    assertThat(steering.checked()).isTrue();
    assertThat(steering.nodes.allAnswered()).isTrue();
  }

  @Test
  void aNodeThatIsCutOffIsOnlyAskedForWhatTheOthersHaveJustWritten() {
    clients.isolate("n3");
    List<Entry> sent = clients.run(2_000);
    assertThat(of(5, sent)).isEmpty();
    assertThat(of(2, sent)).hasSizeGreaterThan(10);
    for (Entry read : of(2, sent).subList(1, 10)) {
      Entry latest = writes(sent).stream().filter(it -> it.time() < read.time()).toList().getLast();
      assertThat(read.f()).isEqualTo("read");
      assertThat(read.key()).isEqualTo(latest.key());
    }
  }

  @Test
  void aClientWithASessionWorksOnWhileItsNodeIsCutOffAndIsNeverReplaced() {
    SteeredClients holders = warm(false);
    holders.isolate("n3");
    List<Entry> sent = holders.run(2_000);
    assertThat(writes(of(2, sent))).isNotEmpty();
    assertThat(of(5, sent)).isEmpty();
    holders.heal();
    holders.deaf.add("n3");
    holders.run(10_000);
    assertThat(holders.blocked).doesNotContain(openOn(holders, 2));
  }

  private static long openOn(SteeredClients clients, int client) {
    return Objects.requireNonNull(clients.open.get(client)).op();
  }

  @Test
  void aSlowRequestGetsTheWholePatience() {
    leaveAWriteOpen();
    clients.run(990);
    assertThat(clients.blocked).isEmpty();
    clients.run(20);
    assertThat(clients.blocked).containsExactly(openOn(clients, 3));
  }

  @Test
  void aWriteThatACueSparesIsNotGivenUp() {
    leaveAWriteOpen();
    steering.blocked.spareOpenWrites();
    clients.run(5_000);
    assertThat(clients.blocked).isEmpty();
    assertThat(steering.blocked.hasSparedWrites()).isTrue();
    clients.deaf.clear();
    clients.run(1);
    assertThat(steering.blocked.hasSparedWrites()).isFalse();
  }

  @Test
  void theTimeThatAClientTakesToStartDoesNotCount() {
    leaveAWriteOpen();
    clients.run(900);
    steering.blocked.noteOpening(slot -> slot == 3, clients.now());
    clients.run(900);
    assertThat(clients.blocked).isEmpty();
    clients.run(200);
    assertThat(clients.blocked).hasSize(1);
  }

  @Test
  void aRequestFromBeforeANodesReturnIsGivenUpSoonAfterItButNotBefore() {
    clients.isolate("n3");
    clients.deaf.add("n3");
    clients.run(5_000);
    assertThat(clients.blocked).isEmpty();
    clients.heal();
    clients.run(90);
    assertThat(clients.blocked).isEmpty();
    clients.run(30);
    assertThat(clients.blocked).containsExactly(openOn(clients, 2));
  }

  private void leaveAWriteOpen() {
    steering.mix(Mix.IDLE);
    clients.run(1_000);
    clients.deaf.add("n1");
    steering.wanted.quota(1, clients.now());
    assertThat(clients.run(1)).hasSize(1);
  }
}
