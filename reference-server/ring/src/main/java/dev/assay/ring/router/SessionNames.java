package dev.assay.ring.router;

import dev.assay.ring.link.Link;
import dev.assay.ring.request.OwnRequests;
import dev.assay.ring.request.OwnRequests.Answer;
import dev.assay.ring.request.OwnRequests.Data;
import dev.assay.ring.request.RingNodes;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Maps backing session ids to client session ids, from each ensemble's owner nodes. A mapping never
 * changes, so it is cached.
 */
final class SessionNames {
  private static final int MOST = 100_000;

  /** The unknown owner of a node that is read while its session ends. */
  private static final long NOBODY = -1;

  private final Map<String, Long> known = new ConcurrentHashMap<>();

  /** Keyed by view version too, since an ensemble that rejoins may reuse session ids. */
  CompletableFuture<Long> name(Link link, long session, long view) {
    String key = view + " " + link.ensemble() + " " + session;
    Long name = known.get(key);
    if (name != null) {
      return CompletableFuture.completedFuture(name);
    }
    return link.ask(OwnRequests.getData(RingNodes.owner(session)))
        .thenApply(frame -> {
          Answer answer = Answer.of(frame);
          if (answer.error() != 0) {
            return NOBODY;
          }
          long read = Long.parseUnsignedLong(Data.of(answer.body()).text(), 16);
          if (known.size() >= MOST) {
            known.clear();
          }
          known.put(key, read);
          return read;
        });
  }
}
