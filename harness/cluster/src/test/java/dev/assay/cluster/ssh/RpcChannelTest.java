package dev.assay.cluster.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.assay.core.fault.ActionKind;
import dev.assay.core.fault.Evidence;
import dev.assay.core.fault.FaultAction;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class RpcChannelTest {
  interface Service {
    Evidence echo(FaultAction action) throws IOException;
  }

  private static final FaultAction ACTION =
      new FaultAction(3, ActionKind.DISK_SLOW, List.of("n1"), List.of(), Map.of("millis", 7L));

  private static RpcChannel channel(Pipe in, Pipe out, Duration silence) {
    return new RpcChannel(
        Channels.newInputStream(in.source()), Channels.newOutputStream(out.sink()), silence);
  }

  private static Service connected(Service service) throws IOException {
    Pipe there = Pipe.open();
    Pipe back = Pipe.open();
    RpcChannel server = channel(there, back, RpcChannel.SILENCE);
    RpcChannel client = channel(back, there, RpcChannel.SILENCE);
    server.serve(Service.class, service);
    server.start();
    client.start();
    return action -> {
      try {
        return client.remote(Service.class).echo(action);
      } finally {
        client.close("done");
      }
    };
  }

  @Test
  void argumentsAndResultsKeepTheirTypes() throws IOException {
    Service remote = connected(it -> new Evidence(it.equals(ACTION), "seen", it.parameters()));
    assertThat(remote.echo(ACTION)).isEqualTo(new Evidence(true, "seen", Map.of("millis", 7L)));
  }

  @Test
  void aFailureOfTheOtherSideIsThrownHere() throws IOException {
    Service remote =
        connected(_ -> {
          throw new IOException("the disk is gone");
        });
    assertThatThrownBy(() -> remote.echo(ACTION)).hasMessage("the disk is gone");
  }

  @Test
  void aCallFailsWhenTheOtherSideFallsSilent() throws IOException {
    RpcChannel alone = channel(Pipe.open(), Pipe.open(), Duration.ofMillis(300));
    alone.start();
    assertThatThrownBy(() -> alone.remote(Service.class).echo(ACTION))
        .hasMessageContaining("the SSH connection is lost: no answer");
  }

  @Test
  void aFrameBeyondTheLimitClosesTheChannel() {
    byte[] length = {0x7f, 0, 0, 0};
    RpcChannel channel =
        new RpcChannel(
            new ByteArrayInputStream(length), OutputStream.nullOutputStream(), RpcChannel.SILENCE);
    channel.start();
    assertThat(channel.closed().join()).contains("invalid RPC frame length: 2130706432");
  }
}
