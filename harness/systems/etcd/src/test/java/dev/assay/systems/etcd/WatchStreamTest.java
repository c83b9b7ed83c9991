package dev.assay.systems.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.MessageLite;
import io.etcd.jetcd.api.WatchRequest;
import io.etcd.jetcd.api.WatchResponse;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class WatchStreamTest {
  private final List<MessageLite> sent = new ArrayList<>();
  private final Queue<byte[]> answers = new ArrayDeque<>();
  private final WatchStream stream =
      new WatchStream(
          new RawConnection.Duplex() {
            @Override
            public void send(MessageLite message) {
              sent.add(message);
            }

            @Override
            public byte @Nullable [] poll() {
              return answers.poll();
            }

            @Override
            public boolean isOver() {
              return false;
            }
          },
          false);

  private long answered(long id, boolean created) throws IOException {
    answers.add(
        WatchResponse.newBuilder().setWatchId(id).setCreated(created).build().toByteArray());
    return Objects.requireNonNull(stream.poll()).getWatchId();
  }

  @Test
  void aServersOwnIdsAreTranslatedBothWays() throws IOException {
    stream.watch(1, WatchRequest.getDefaultInstance());
    stream.watch(2, WatchRequest.getDefaultInstance());
    stream.unwatch(2);
    assertThat(sent).hasSize(1);
    assertThat(answered(0, true)).isEqualTo(1);
    assertThat(sent).hasSize(2);
    assertThat(answered(1, true)).isEqualTo(2);
    assertThat(sent.getLast()).isEqualTo(RevisionMessages.unwatch(1));
    assertThat(answered(0, false)).isEqualTo(1);
  }

  @Test
  void requestsNoLongerWaitOnceTheServerHasKeptAnId() throws IOException {
    stream.watch(1, WatchRequest.getDefaultInstance());
    assertThat(answered(1, true)).isEqualTo(1);
    stream.watch(2, WatchRequest.getDefaultInstance());
    stream.unwatch(2);
    assertThat(sent).hasSize(3).endsWith(RevisionMessages.unwatch(2));
  }
}
