package dev.assay.core.spi;

import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One session with one node of a coordination service: the API that workloads are written against.
 * Requests are never retried implicitly.
 */
public interface Coordination extends AutoCloseable {
  /** Submits a request. Several may be open; they are executed and answered in order. */
  void submit(Request request, Consumer<Reply> completion);

  /**
   * Registers the listener for watch events and session state changes. Notices and completions
   * arrive in the single order in which the client saw them. Call once, before the first request.
   */
  default void listen(Consumer<Notice> listener) {}

  /**
   * Whether a watch is guaranteed to fire before any reply in the session that shows that change or
   * a later one. If not, it may fire at any time after the change, but events still arrive in
   * change order and none is skipped.
   */
  default boolean tellsBeforeAnswers() {
    return true;
  }

  /**
   * The session id, or empty if there is none yet. An ended session's id stays until another
   * session is established.
   */
  String session();

  @Override
  void close();

  /** Opens sessions. */
  interface Factory {
    /** Opens a session pinned to a node. Does not block: it connects in the background. */
    Coordination open(String node);
  }

  /** How a node is created. */
  enum Mode {
    PERSISTENT,
    EPHEMERAL,
    PERSISTENT_SEQUENTIAL,
    EPHEMERAL_SEQUENTIAL,
    /** Deleted some time after its last child is deleted. */
    CONTAINER,
    /** Deleted after {@link #TTL_MILLIS} without children or changes. */
    TTL
  }

  /** How long a {@link Mode#TTL} node must be idle before it is deleted. */
  long TTL_MILLIS = 1_000;

  /** A request to the service. Version -1 matches any version. */
  sealed interface Request {
    /** A request that a multi may contain. */
    sealed interface Single extends Request {}

    /**
     * Creates a node. With {@code own}, only clients authenticated as the same users have access.
     */
    record Create(String path, byte[] data, Mode mode, boolean own) implements Single {
      /** Creates a node that is open to all clients. */
      public Create(String path, byte[] data, Mode mode) {
        this(path, data, mode, false);
      }
    }

    record Delete(String path, int version) implements Single {}

    record SetData(String path, byte[] data, int version) implements Single {}

    record Check(String path, int version) implements Single {}

    record Multi(List<Single> requests) implements Request {
      public Multi {
        requests = List.copyOf(requests);
      }
    }

    /** A read with the system's default consistency; {@code watch} fires once on a data change. */
    record GetData(String path, boolean watch) implements Request {
      public GetData(String path) {
        this(path, false);
      }
    }

    /** Tests for a node; {@code watch} fires once on its creation, deletion or data change. */
    record Exists(String path, boolean watch) implements Request {
      public Exists(String path) {
        this(path, false);
      }
    }

    /** Lists children; {@code watch} fires once when a child is created or deleted. */
    record GetChildren(String path, boolean watch) implements Request {
      public GetChildren(String path) {
        this(path, false);
      }
    }

    /** Makes later plain reads of this session see all earlier changes. */
    record Sync(String path) implements Request {}

    /** Sets a persistent watch on a node and all its descendants that the client may read. */
    record Listen(String path) implements Request {}

    /** Sets a persistent watch on one node's data and its list of children. */
    record Follow(String path) implements Request {}

    /** Removes the session's watches of a kind on a path. Refused if it has none. */
    record Unwatch(String path, WatchKind kind) implements Request {}

    /** Authenticates as an additional user until the session ends. */
    record Prove(String user, String password) implements Request {}

    /** Drops the connection and resumes the session on another node. */
    record Move(String node) implements Request {}

    /**
     * Ends the session; later requests belong to a new one. If {@code clean}, the server is asked
     * to close it; otherwise it is left to expire, as after a client crash.
     */
    record End(boolean clean) implements Request {}
  }

  /** The result of a request. */
  sealed interface Reply {
    /**
     * The request succeeded.
     *
     * @param path the node's path, if the server chose or echoed it
     * @param stat the node's stat, if the request concerns one node that now exists
     * @param zxid the position that the server reported for the request, in decimal
     */
    record Done(@Nullable String path, @Nullable Stat stat, @Nullable String zxid)
        implements Reply {
      /** The node's version; -1 when there is no stat. */
      public int version() {
        return stat == null ? -1 : stat.version();
      }
    }

    record Data(byte[] data, Stat stat) implements Reply {
      public int version() {
        return stat.version();
      }

      /** The position that the server reported for the last data change, in decimal. */
      public String zxid() {
        return Long.toString(stat.mzxid());
      }
    }

    /** The children's names, and the parent's stat. */
    record Names(List<String> names, Stat stat) implements Reply {
      public Names {
        names = List.copyOf(names);
      }
    }

    /** The server rejected the request: a definite answer about the state, which is unchanged. */
    record Refused(Refusal refusal) implements Reply {}

    /** The request was never sent, or the server reports that it will not be executed. */
    record NotDone(String reason) implements Reply {}

    /** Connection lost, timed out or session gone: the outcome is unknown. */
    record Unknown(String reason) implements Reply {}
  }

  /**
   * A node's metadata, as in ZooKeeper; equal on all servers that have applied the same changes.
   *
   * @param czxid the position of its creation
   * @param mzxid the position of the last data change
   * @param pzxid the position of the last creation or deletion of a child
   * @param ctimeMillis the wall-clock time of its creation
   * @param mtimeMillis the wall-clock time of the last data change
   * @param version the number of data changes
   * @param childVersion the number of creations and deletions of children
   * @param owner the ephemeral owner, in the format of {@link #session}; empty for none
   * @param children the number of children
   */
  record Stat(
      long czxid,
      long mzxid,
      long pzxid,
      long ctimeMillis,
      long mtimeMillis,
      int version,
      int childVersion,
      String owner,
      int children) {}

  /** A notification that is not a reply to a request. */
  sealed interface Notice {
    /** A watch fired, which consumes a one-shot watch. */
    record Fired(Change change, String path) implements Notice {}

    /** The session is connected, for the first time or again. */
    record Connected(String session, long timeoutMillis, String node) implements Notice {}

    /** The connection is lost; the session may still be alive. */
    record Disconnected(String session) implements Notice {}

    /**
     * The server reports that the session has ended, other than by {@link Request.End}.
     *
     * @param renewedMillis how long ago the client sent the last renewal for which a server has
     *     promised a whole timeout; negative if the protocol has no such promise
     */
    record Expired(String session, long renewedMillis) implements Notice {
      public Expired(String session) {
        this(session, -1);
      }
    }

    /**
     * The client abandoned the session after a long silence; the next request opens a new one. No
     * server has reported its end, so it may still be alive.
     */
    record GivenUp(String session) implements Notice {}
  }

  /** Selects watches on a path. In the order of ZooKeeper's numbers, which start at 1. */
  enum WatchKind {
    /** The one-shot watch of {@link Request.GetChildren}. */
    CHILDREN,
    /** The one-shot watch of {@link Request.GetData} and {@link Request.Exists}. */
    DATA,
    ANY,
    /** The watch of {@link Request.Follow}. */
    PERSISTENT,
    /** The watch of {@link Request.Listen}. */
    RECURSIVE
  }

  /** The kind of change that a watch reports. */
  enum Change {
    CREATED,
    DELETED,
    DATA_CHANGED,
    CHILDREN_CHANGED
  }

  /** Why a server rejected a request. */
  enum Refusal {
    NO_NODE,
    NODE_EXISTS,
    BAD_VERSION,
    NOT_EMPTY,
    /** The client lacks permission. */
    NO_AUTH,
    OTHER
  }
}
