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
 * The sessions that clients know, by those that ensembles know. Each ensemble has a node for each
 * of its sessions that says it; what a router has read once holds for good.
 */
final class SessionNames {
  private static final int MOST = 100_000;

  /** While a session ends, a node may be read whose owner is not known any more. */
  private static final long NOBODY = -1;

  private final Map<String, Long> known = new ConcurrentHashMap<>();

  /**
   * The session that clients know.
   *
   * @param view its version: an ensemble that joined again may number its sessions anew
   */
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
