package dev.assay.server.tree;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The result of a request. */
public sealed interface Result {
  record Failed(Code code) implements Result {}

  record Created(String path, Stat stat, boolean withStat) implements Result {}

  record Deleted() implements Result {}

  /** The data or the ACL was set. */
  record DataSet(Stat stat) implements Result {}

  record Checked() implements Result {}

  /** One result for each request of a multi that succeeded. */
  record MultiDone(List<Result> results) implements Result {
    public MultiDone {
      results = List.copyOf(results);
    }
  }

  /**
   * A multi that failed and changed nothing. The codes are OK for the requests before the failing
   * one, its own error, and RUNTIME_INCONSISTENCY for those after it.
   */
  record MultiFailed(List<Code> codes) implements Result {
    public MultiFailed {
      codes = List.copyOf(codes);
    }

    /** A multi of {@code size} requests, of which the one at index {@code failed} failed. */
    public static MultiFailed at(int failed, int size, Code code) {
      List<Code> codes = new ArrayList<>(size);
      for (int index = 0; index < size; index++) {
        codes.add(index < failed ? Code.OK : index == failed ? code : Code.RUNTIME_INCONSISTENCY);
      }
      return new MultiFailed(codes);
    }
  }

  record SessionCreated(long session, int timeoutMillis, long attachment) implements Result {}

  record SessionAttached(int timeoutMillis, long attachment) implements Result {}

  record SessionClosed() implements Result {}

  record Existing(Stat stat) implements Result {}

  record Data(byte @Nullable [] data, Stat stat) implements Result {}

  record AclRead(Acl acl, Stat stat) implements Result {}

  record Children(List<String> names, Stat stat) implements Result {
    public Children {
      names = List.copyOf(names);
    }
  }

  /** The number of a node's descendants. */
  record Count(int nodes) implements Result {}

  /** The session's ephemeral nodes. */
  record Ephemerals(List<String> paths) implements Result {
    public Ephemerals {
      paths = List.copyOf(paths);
    }
  }

  /** The results of several reads; each may have failed independently. */
  record Several(List<Result> results) implements Result {
    public Several {
      results = List.copyOf(results);
    }
  }

  /** The client's identities (scheme:id). */
  record Identities(List<String> identities) implements Result {
    public Identities {
      identities = List.copyOf(identities);
    }
  }

  record Synced(String path) implements Result {}

  /** A watch request succeeded. */
  record WatchesSet() implements Result {}
}
