package dev.assay.server.tree;

import org.pcollections.TreePSet;

/**
 * An open session. {@code attachment} numbers its current connection, from 1, and {@code
 * lastSequence} is the number of the last request accepted on that connection.
 */
public record Session(
    long id,
    int timeoutMillis,
    byte[] password,
    long attachment,
    long lastSequence,
    TreePSet<String> ephemerals) {
  static Session opened(long id, int timeoutMillis, byte[] password) {
    return new Session(id, timeoutMillis, password, 1, 0, TreePSet.empty());
  }

  /** Moves to the next connection, restarting the sequence. A timeout of 0 keeps the old one. */
  Session attached(int changed) {
    int timeout = changed == 0 ? timeoutMillis : changed;
    return new Session(id, timeout, password, attachment + 1, 0, ephemerals);
  }

  Session accepted(long sequence) {
    return new Session(id, timeoutMillis, password, attachment, sequence, ephemerals);
  }

  Session withEphemerals(TreePSet<String> changed) {
    return new Session(id, timeoutMillis, password, attachment, lastSequence, changed);
  }
}
