package dev.assay.ring.admin;

import dev.assay.ring.request.Changes;
import dev.assay.ring.request.Changes.Outcome;
import dev.assay.server.bytes.ByteWriter;
import dev.assay.server.tree.Code;
import dev.assay.server.tree.Znode;

/** Batches changes at one ensemble into multis, each fenced by one view version. */
class FencedBatch {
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

  void create(String path, Znode node) {
    ByteWriter record = new ByteWriter().string(path);
    node.write(record);
    next(record.size()).importNode(path, node);
  }

  void raiseZxids(long zxid) {
    next(0).raiseZxids(zxid);
  }

  void delete(String path) {
    next(new ByteWriter().string(path).size()).delete(path);
  }

  /** The request that has room for a part of this size; a large part goes alone. */
  private Changes next(int bytes) {
    if (changes.count() > 1 && !changes.fewerThan(MOST_CHANGES, MOST_BYTES - bytes)) {
      send();
    }
    return changes;
  }

  /** Sends the rest; false if a request failed because of a concurrent create or delete. */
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
      throw new RingException("another command has taken over this join or leave");
    }
    if (another || outcome.error() == Code.NOT_EMPTY.number()) {
      changedMeanwhile = true;
    } else if (outcome.error() != 0) {
      throw client.failed("store the moved znodes", outcome.error());
    }
  }
}
