package dev.assay.systems.zookeeper.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.core.spi.Coordination;
import dev.assay.core.spi.Coordination.Notice;
import dev.assay.systems.transports.Transport;
import dev.assay.systems.zookeeper.client.PretendedServer.Later;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** Who says that a session is over: a server, or the client that has heard nothing for long. */
@Timeout(60)
@ParameterizedClass
@EnumSource(Transport.class)
final class SessionEndTest {
  private static final String SESSION = "0x" + Long.toHexString(PretendedServer.SESSION);

  private final Transport transport;

  SessionEndTest(Transport transport) {
    this.transport = transport;
  }

  /** A client says {@code Expired} in both cases. */
  private List<Notice> told(int timeoutMillis, Later later)
      throws IOException, InterruptedException {
    BlockingQueue<Notice> told = new LinkedBlockingQueue<>();
    List<Notice> all = new ArrayList<>();
    try (PretendedServer server = PretendedServer.open(timeoutMillis, later);
        Coordination session =
            transport
                .sessions(() ->
                    node ->
                        ZooKeeperSession.open(
                            new Ensemble(), _ -> server.address(), node, timeoutMillis))
                .open("n1")) {
      session.listen(told::add);
      server.start();
      while (all.isEmpty()
          || all.getLast() instanceof Notice.Connected
          || all.getLast() instanceof Notice.Disconnected) {
        Notice next = told.poll(30, TimeUnit.SECONDS);
        assertThat(next).as("after %s", all).isNotNull();
        all.add(next);
      }
    }
    return all;
  }

  @Test
  void aServerThatDoesNotKnowTheSessionAnyMoreEndsIt() throws Exception {
    // It has 4/3 of the timeout to say so, and the client pauses for up to a second before.
    assertThat(told(15_000, Later.EXPIRED))
        .containsExactly(
            new Notice.Connected(SESSION, 15_000, "n1"),
            new Notice.Disconnected(SESSION),
            new Notice.Expired(SESSION));
  }

  @Test
  void aClientSideSessionTimeoutDoesNotProveExpiry() throws Exception {
    assertThat(told(600, Later.SILENCE))
        .containsExactly(
            new Notice.Connected(SESSION, 600, "n1"),
            new Notice.Disconnected(SESSION),
            new Notice.GivenUp(SESSION));
  }
}
