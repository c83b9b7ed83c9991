package dev.assay.virtual.net;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.core.fault.FaultAction.Link;
import dev.assay.core.run.Seed;
import dev.assay.virtual.linux.Errno;
import dev.assay.virtual.time.Timeline;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What each fault of a link does to connections and to datagrams. */
class WireTest {
  private static final long SECOND = 1_000_000_000;
  private static final Address SERVER = new Address(2, 80);

  private final Timeline timeline = new Timeline();
  private final Network network = new Network(timeline, new Seed(1));
  private final NetHost near = network.add("n1", 1);
  private final NetHost far = network.add("n2", 2);
  private final Wire wire = network.wire(new Link("n1", "n2"));
  private final StreamSocket listener = far.stream(Address.INET);
  private final DatagramSocket sender = near.datagram(Address.INET);
  private final DatagramSocket receiver = far.datagram(Address.INET);

  @BeforeEach
  void listen() {
    listener.bind(SERVER);
    listener.listen(9);
    receiver.bind(SERVER);
  }

  private void settle() {
    var _ = timeline.runUntil(() -> false, Long.MAX_VALUE);
  }

  private List<StreamSocket> connection() {
    StreamSocket client = near.stream(Address.INET);
    client.connect(SERVER);
    settle();
    return List.of(client, listener.accept());
  }

  private void sendDatagrams(int count) {
    for (int i = 0; i < count; i++) {
      var _ = sender.send(new byte[] {(byte) i}, SERVER);
      settle();
    }
  }

  private List<Byte> datagrams() {
    settle();
    return Stream.generate(() -> receiver.read(1))
        .takeWhile(Objects::nonNull)
        .map(it -> Objects.requireNonNull(it)[0])
        .toList();
  }

  @Test
  void aCutDropsDatagramsAndOnlyDelaysAConnection() {
    List<StreamSocket> ends = connection();
    wire.begin(1, new LinkTrouble.Cut());
    var _ = ends.getFirst().write(new byte[] {1, 2});
    var _ = ends.getFirst().write(new byte[] {3});
    ends.getFirst().close();
    sendDatagrams(3);
    assertThat(ends.getLast().read(9)).isNull();
    var _ = wire.end(1);
    assertThat(datagrams()).isEmpty();
    assertThat(ends.getLast().read(9)).containsExactly(1, 2, 3);
    assertThat(ends.getLast().read(9)).isEmpty();
  }

  @Test
  void aLinkStaysHeldUntilItsLastHoldEnds() {
    wire.begin(1, new LinkTrouble.Hold());
    wire.begin(2, new LinkTrouble.Hold());
    sendDatagrams(3);
    assertThat(wire.end(1).held()).isEqualTo(3);
    assertThat(datagrams()).isEmpty();
    var _ = wire.end(2);
    assertThat(datagrams()).containsExactly((byte) 0, (byte) 1, (byte) 2);
  }

  @Test
  void otherConnectionsOvertakeTheOneThatIsCaught() {
    List<StreamSocket> caught = connection();
    List<StreamSocket> free = connection();
    wire.begin(1, new LinkTrouble.Overtake(false));
    var _ = caught.getFirst().write(new byte[1]);
    settle();
    var _ = free.getFirst().write(new byte[1]);
    settle();
    assertThat(List.of(caught.getLast().available(), free.getLast().available()))
        .containsExactly(0, 1);
    var _ = wire.end(1);
    settle();
    assertThat(caught.getLast().available()).isEqualTo(1);
  }

  @Test
  void datagramsAreShuffledAndDuplicatedButNotLost() {
    wire.begin(1, new LinkTrouble.Overtake(true));
    sendDatagrams(100);
    long duplicated = wire.end(1).duplicated();
    List<Byte> all = datagrams();
    assertThat(duplicated).isPositive();
    assertThat(all).hasSize(100 + (int) duplicated).isNotEqualTo(all.stream().sorted().toList());
    assertThat(Set.copyOf(all)).hasSize(100);
  }

  @Test
  void repeatedDatagramsArriveAtOnceAndAgainAtTheHeal() {
    wire.begin(1, new LinkTrouble.Repeat());
    sendDatagrams(100);
    List<Byte> first = datagrams();
    assertThat(first).hasSize(100);
    assertThat(wire.end(1).duplicated()).isEqualTo(100);
    assertThat(datagrams()).containsExactlyElementsOf(first);
  }

  @Test
  void lossAndJitterNeverReorderAConnection() {
    List<StreamSocket> ends = connection();
    wire.begin(1, new LinkTrouble.Loss(30));
    wire.begin(2, new LinkTrouble.Delay(SECOND, SECOND / 2));
    byte[] sent = new byte[100];
    for (byte i = 0; i < sent.length; i++) {
      sent[i] = i;
      var _ = ends.getFirst().write(new byte[] {i});
    }
    sendDatagrams(100);
    assertThat(ends.getLast().read(999)).isEqualTo(sent);
    assertThat(datagrams()).hasSizeBetween(50, 90);
  }

  @Test
  void aSlowLinkTakesItsTime() {
    List<StreamSocket> ends = connection();
    wire.begin(1, new LinkTrouble.Bandwidth(1_000));
    var _ = ends.getFirst().write(new byte[3_000]);
    settle();
    assertThat(timeline.now()).isBetween(3 * SECOND, 4 * SECOND);
  }

  @Test
  void aResetReachesBothEnds() {
    List<StreamSocket> ends = connection();
    assertThat(wire.reset()).isEqualTo(1);
    assertThat(ends).extracting(StreamSocket::takeError).containsOnly(Errno.ECONNRESET);
  }
}
