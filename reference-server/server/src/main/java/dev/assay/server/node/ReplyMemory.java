package dev.assay.server.node;

import dev.assay.server.client.ClientReply;
import dev.assay.server.client.ClientRequest;
import dev.assay.server.client.ReadRequest;
import dev.assay.server.client.ReplySize;
import dev.assay.server.env.Env;
import dev.assay.server.tree.Result;
import dev.assay.server.tree.Stat;
import dev.assay.server.tree.State;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Bounds the memory of responses that clients have not read. Large data is sent from the tree's own
 * array, and counts once however many clients wait for it.
 *
 * <p>Below half of the budget every request is admitted. Above that, a client with a backlog waits
 * until it has read it, and the second half is for clients without one, whose small responses are
 * always admitted. Notifications cannot wait, so at twice the budget the largest backlog is cut.
 */
class ReplyMemory {
  /** Bytes of object overhead per response. */
  private static final long OVERHEAD = 256;

  /** Assumed for the name of a child that has not been read yet. */
  private static final int NAME_BYTES = 32;

  private final Env env;
  private final long budget;
  private final long small;
  private final TreeMap<Long, Account> accounts = new TreeMap<>();

  /** By the position at which the data was written. */
  private final TreeMap<Long, List<Shared>> shared = new TreeMap<>();

  private long total;
  private boolean freed;

  private static final class Shared {
    private final long position;
    private final byte[] data;
    private int holders;

    private Shared(long position, byte[] data) {
      this.position = position;
      this.data = data;
    }
  }

  /** A response of {@code bytes}, of which {@code data} is not copied. */
  private record Charge(int xid, long bytes, @Nullable Shared data) {}

  private static final class Account {
    private final Connection connection;
    private final ArrayDeque<Charge> unsent = new ArrayDeque<>();

    /** For large reads that wait behind a write or a sync. */
    private final ArrayDeque<Charge> reserved = new ArrayDeque<>();

    private long unsentBytes;
    private long bytes;
    private long progressNanos;

    private Account(Connection connection) {
      this.connection = connection;
    }
  }

  ReplyMemory(Env env, long budget) {
    this.env = env;
    this.budget = budget;
    this.small = Math.min(ReplySize.SHARED_BYTES, budget / 64);
  }

  /** Whether a request may be executed now. If so, room for a delayed response is reserved. */
  boolean admit(Connection connection, ClientRequest request, State state) {
    boolean tight = total >= budget / 2;
    Account account = accounts.isEmpty() ? null : accounts.get(connection.id);
    if (request instanceof ClientRequest.Close) {
      // A closed connection loses its backlog.
      return account == null;
    }
    if (tight
        && account != null
        && account.bytes >= small
        && request instanceof ClientRequest.Read) {
      return false;
    }
    if (!(request instanceof ClientRequest.Read read)) {
      return !tight || account == null || account.unsent.size() * OVERHEAD < small;
    }
    if (!tight && connection.pending.isEmpty()) {
      return true;
    }
    ReplySize size = expected(read.request(), state);
    if (size.bytes() >= small && total >= budget && find(size) == null) {
      return false;
    }
    if (size.bytes() >= small && !connection.pending.isEmpty()) {
      Account own = account(connection);
      own.reserved.add(charge(own, read.xid(), size));
    }
    return true;
  }

  /** Sends a reply, and charges it to the connection if the socket does not take it at once. */
  void send(Connection connection, ClientReply reply) {
    env.reply(connection.id, reply);
    if (env.unsentBytes(connection.id) > 0) {
      Account account = account(connection);
      if (account.unsent.isEmpty()) {
        account.progressNanos = env.nanos();
      }
      account.unsent.add(charge(account, 0, ReplySize.of(reply)));
      account.unsentBytes += account.unsent.getLast().bytes();
    }
    Account account = accounts.isEmpty() ? null : accounts.get(connection.id);
    if (account != null
        && reply instanceof ClientReply.Answer(int xid, long _, Result _)
        && !account.reserved.isEmpty()
        && account.reserved.element().xid() == xid) {
      release(account, account.reserved.remove());
    }
  }

  /** A client has read some of its backlog. */
  void progress(long connection) {
    Account account = accounts.get(connection);
    if (account != null) {
      account.progressNanos = env.nanos();
      long left = env.unsentBytes(connection);
      while (!account.unsent.isEmpty()
          && account.unsentBytes - account.unsent.element().bytes() >= left) {
        account.unsentBytes -= account.unsent.element().bytes();
        release(account, account.unsent.remove());
      }
    }
  }

  void forget(long connection) {
    Account account = accounts.remove(connection);
    if (account != null) {
      account.unsent.forEach(charge -> release(account, charge));
      account.reserved.forEach(charge -> release(account, charge));
    }
  }

  /** Whether memory was released since the last call. */
  boolean takeFreed() {
    boolean was = freed;
    freed = false;
    return was;
  }

  boolean exhausted() {
    return total >= budget;
  }

  /** The connection with the largest backlog, if the total is beyond twice the budget. */
  Optional<Connection> overflowing() {
    return total <= 2 * budget
        ? Optional.empty()
        : accounts.values().stream()
            .max(Comparator.comparingLong(account -> account.bytes))
            .map(account -> account.connection);
  }

  /** How long a client has read nothing of its backlog; 0 without a backlog. */
  long stalledNanos(long connection) {
    Account account = accounts.get(connection);
    return account == null || account.unsent.isEmpty() ? 0 : env.nanos() - account.progressNanos;
  }

  private Account account(Connection connection) {
    return accounts.computeIfAbsent(connection.id, _ -> new Account(connection));
  }

  /** An estimate of what a read would return now, without executing it. */
  private static ReplySize expected(ReadRequest read, State state) {
    if (read instanceof ReadRequest.Several several) {
      return ReplySize.copied(
          several.reads().stream().mapToLong(each -> expected(each, state).bytes()).sum());
    }
    Stat stat = read instanceof ReadRequest.OfNode node ? state.stat(node.path()) : null;
    if (stat != null && read instanceof ReadRequest.GetData get) {
      return ReplySize.of(new Result.Data(state.data(get.path()), stat));
    }
    boolean list = read instanceof ReadRequest.GetChildren;
    return ReplySize.copied(list && stat != null ? (long) NAME_BYTES * stat.numChildren() : 0);
  }

  @SuppressWarnings("ReferenceEquality") // Only the very same array takes no more memory.
  private @Nullable Shared find(ReplySize size) {
    for (Shared each : shared.getOrDefault(size.position(), List.of())) {
      if (each.data == size.data()) {
        return each;
      }
    }
    return null;
  }

  private Charge charge(Account account, int xid, ReplySize size) {
    Shared data = find(size);
    if (data == null && size.data() != null) {
      data = new Shared(size.position(), size.data());
      shared.computeIfAbsent(data.position, _ -> new ArrayList<>()).add(data);
    }
    total += OVERHEAD + (data == null || data.holders++ == 0 ? size.bytes() : 0);
    account.bytes += OVERHEAD + size.bytes();
    return new Charge(xid, size.bytes(), data);
  }

  private void release(Account account, Charge charge) {
    Shared data = charge.data();
    boolean last = data == null || --data.holders == 0;
    if (data != null && last) {
      shared.computeIfPresent(
          data.position, (_, all) -> all.remove(data) && all.isEmpty() ? null : all);
    }
    total -= OVERHEAD + (last ? charge.bytes() : 0);
    account.bytes -= OVERHEAD + charge.bytes();
    if (account.bytes == 0) {
      accounts.remove(account.connection.id);
    }
    freed = true;
  }
}
