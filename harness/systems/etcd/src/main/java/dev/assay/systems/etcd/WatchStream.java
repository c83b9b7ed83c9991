package dev.assay.systems.etcd;

import com.google.common.collect.BiMap;
import com.google.common.collect.HashBiMap;
import io.etcd.jetcd.api.WatchRequest;
import io.etcd.jetcd.api.WatchResponse;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * A stream of watches, with the ids that the client has chosen. Proxies and other servers number
 * the watches themselves, and may confirm them in any order. Until a server has confirmed the
 * client's id, each request therefore waits for the previous watch's confirmation.
 */
final class WatchStream {
  private final RawConnection.Duplex call;
  private final Queue<Runnable> unsent = new ArrayDeque<>();
  private final Queue<Long> unconfirmed = new ArrayDeque<>();
  private final BiMap<Long, Long> byServersId = HashBiMap.create();
  private boolean keepsIds;

  WatchStream(RawConnection.Duplex call, boolean keepsIds) {
    this.call = call;
    this.keepsIds = keepsIds;
  }

  void watch(long id, WatchRequest request) {
    send(() -> {
      unconfirmed.add(id);
      call.send(request);
    });
  }

  void unwatch(long id) {
    send(() -> call.send(RevisionMessages.unwatch(byServersId.inverse().getOrDefault(id, id))));
  }

  void progress() {
    send(() -> call.send(RevisionMessages.PROGRESS));
  }

  private void send(Runnable request) {
    unsent.add(request);
    flush();
  }

  private void flush() {
    while (!unsent.isEmpty() && (keepsIds || unconfirmed.isEmpty())) {
      unsent.remove().run();
    }
  }

  /** The next message that has arrived, or null. */
  @Nullable WatchResponse poll() throws IOException {
    byte[] bytes = call.poll();
    if (bytes == null) {
      return null;
    }
    WatchResponse answer = WatchResponse.parseFrom(bytes);
    long id = answer.getWatchId();
    // A refused watch is created and cancelled at once, and has no id.
    Long own = answer.getCreated() ? unconfirmed.poll() : null;
    if (own != null && !answer.getCanceled()) {
      keepsIds |= own == id;
      byServersId.forcePut(id, own);
    }
    flush();
    return answer.toBuilder().setWatchId(byServersId.getOrDefault(id, id)).build();
  }

  boolean isOver() {
    return call.isOver();
  }
}
