package dev.assay.ring.admin;

import dev.assay.ring.request.Changes;
import dev.assay.ring.request.Changes.Outcome;
import dev.assay.ring.request.StoredNode;
import dev.assay.server.tree.Code;

/** Changes at one ensemble, many in one request, and all for one version of the view. */
class FencedBatch {
  /** Stands for a child that was deleted, so that the next one gets the next number. */
  private static final String FORMER_CHILD = "ring-former-child";

  private static final int MOST_CHANGES = 500;
  private static final int MOST_BYTES = 512 << 10;

  private final EnsembleClient client;
  private final long version;
  private Changes changes;
  private boolean changedMeanwhile;

  FencedBatch(EnsembleClient client, long version) {
    this.client = client;
    this.version = version;
    changes = Changes.within(version);
  }

  /** With as many versions as the original has. */
  void create(StoredNode node) {
    boolean changed = node.version() != 0;
    next()
        .create(
            node.path(), changed ? null : node.data(), node.acl(), node.mode(), node.ttlMillis());
    for (int left = node.version(); left > 1; left--) {
      next().setData(node.path(), null);
    }
    if (changed) {
      next().setData(node.path(), node.data());
    }
  }

  /** Children that a node had; nobody numbers those of the root. */
  void formerChildren(String parent, long count) {
    for (long left = parent.isEmpty() ? 0 : count; left > 0; left--) {
      String path = parent + "/" + FORMER_CHILD;
      next().create(path);
      next().delete(path);
    }
  }

  void delete(String path) {
    next().delete(path);
  }

  private Changes next() {
    if (!changes.fewerThan(MOST_CHANGES, MOST_BYTES)) {
      send();
    }
    return changes;
  }

  /** Sends what is left; false when nodes came or went meanwhile, and some request did nothing. */
  boolean finish() {
    send();
    return !changedMeanwhile;
  }

  Outcome commit(byte[] request) {
    return Outcome.of(client.ask(request));
  }

  private void send() {
    Outcome outcome = commit(changes.frame());
    changes = Changes.within(version);
    boolean another = outcome.error() == Code.NO_NODE.number();
    if (another && outcome.part() == 0) {
      throw new RingException("somebody else goes on with this change");
    }
    if (another || outcome.error() == Code.NOT_EMPTY.number()) {
      changedMeanwhile = true;
    } else if (outcome.error() != 0) {
      throw client.failed("take what moves", outcome.error());
    }
  }
}
