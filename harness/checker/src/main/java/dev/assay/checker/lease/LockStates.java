package dev.assay.checker.lease;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.checker.history.OperationRecord;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Follows a history of locks, elections or members, and knows what each client believes. A
 * <em>client</em> is a slot of the run, whose process number grows by the number of slots after an
 * unknown outcome.
 *
 * <p>A client waits from its request until it gets the lock, or gives up with a release. It holds
 * the lock from the grant until it begins to release it, learns that it has lost it, or ends.
 */
public final class LockStates {
  /** The event of a client's end by a fault or a hang; value: {@code client}, {@code detail}. */
  public static final String CLIENT_ENDED = "client-ended";

  public static final Set<String> REQUESTS = Set.of("acquire", "campaign", "lead", "announce");
  public static final Set<String> GRANTS = Set.of("acquire", "lead", "announce");

  /** {@code alive}, and its names in the histories of releases up to 1.2. */
  public static final Set<String> WORK = Set.of("alive", "work", "publish");

  public static final Set<String> RELEASES = Set.of("release", "resign", "withdraw");

  /** The field of a request to a semaphore that states how many clients may hold it. */
  public static final String PERMITS = "permits";

  /** The field that is true in a request for a read lock. */
  public static final String SHARED = "shared";

  private static final List<String> LOST = List.of("expired", "fenced");
  private static final List<String> SESSION_OVER = List.of("expired", "given-up");

  private final int clients;
  private final Consumer<Hold> begun;
  private final Map<Integer, Entry> invoked = new HashMap<>();
  private final SortedMap<Integer, Hold> holds = new TreeMap<>();
  private final SortedSet<Integer> waiters = new TreeSet<>();

  /** How a hold has ended. */
  public enum End {
    /** The history ends first. */
    OPEN,
    RELEASED,
    /** The client has learnt that its lease is over. */
    LOST,
    CLIENT_ENDED
  }

  /** One client's hold of a lock, or term of leadership. */
  public static final class Hold {
    private final int client;
    private final OperationRecord grant;
    private final List<OperationRecord> claims = new ArrayList<>();
    private @Nullable Entry ended;
    private End end = End.OPEN;

    private Hold(int client, OperationRecord grant) {
      this.client = client;
      this.grant = grant;
    }

    public int client() {
      return client;
    }

    public String key() {
      return Objects.requireNonNullElse(grant.invoke().key(), "");
    }

    public OperationRecord grant() {
      return grant;
    }

    /** Its last successful work; null if there is none. */
    public @Nullable OperationRecord lastClaim() {
      return claims.isEmpty() ? null : claims.getLast();
    }

    /** When its first successful work after this time began; {@link Long#MAX_VALUE} if none did. */
    long claimedAfter(long nanos) {
      return claims.stream()
          .mapToLong(it -> it.invoke().time())
          .filter(it -> it > nanos)
          .findFirst()
          .orElse(Long.MAX_VALUE);
    }

    /** The entry that has ended it; null if it is {@link End#OPEN}. */
    public @Nullable Entry ended() {
      return ended;
    }

    public End end() {
      return end;
    }

    public long fromNanos() {
      return grant.lastEntry().time();
    }

    public long untilNanos() {
      return ended == null ? Long.MAX_VALUE : ended.time();
    }
  }

  /** Passes each hold to {@code begun} at its grant. */
  public LockStates(int clients, Consumer<Hold> begun) {
    this.clients = clients;
    this.begun = begun;
  }

  /** All holds of a run, in the order of their grants. */
  public static List<Hold> holds(List<Entry> history) {
    List<Hold> all = new ArrayList<>();
    history.forEach(new LockStates(clients(history), all::add)::accept);
    return all;
  }

  /** The number of a run's clients. */
  public static int clients(List<Entry> history) {
    int clients = Events.clients(history);
    return clients > 0 ? clients : Integer.MAX_VALUE;
  }

  /** The client that this entry reports as ended, or -1. */
  public static int endedClient(Entry entry) {
    return entry.f().equals(CLIENT_ENDED) && Events.fields(entry).get("client") instanceof Long slot
        ? slot.intValue()
        : -1;
  }

  /** Whether a client's entry shows it that the lease of this session is over. */
  public static boolean showsLoss(Entry entry, @Nullable String session) {
    return switch (entry.type()) {
      case INVOKE -> false;
      case EVENT ->
          entry.f().equals("session")
              && SESSION_OVER.contains(String.valueOf(Events.fields(entry).get("state")));
      case OK, FAIL, INFO ->
          LOST.contains(String.valueOf(entry.error())) || !Objects.equals(session, entry.session());
    };
  }

  public void accept(Entry entry) {
    if (!(entry.actor() instanceof Actor.Client(int process, _))) {
      if (entry.f().equals(Events.CRASH)) {
        holders().forEach(client -> end(client, entry, End.CLIENT_ENDED));
        waiters.clear();
      }
      end(endedClient(entry), entry, End.CLIENT_ENDED);
      return;
    }
    int client = process % clients;
    Hold hold = holds.get(client);
    if (entry.type() == EntryType.INVOKE) {
      invoked.put(client, entry);
      if (RELEASES.contains(entry.f())) {
        end(client, entry, End.RELEASED);
      } else if (hold == null && REQUESTS.contains(entry.f())) {
        waiters.add(client);
      }
    } else if (hold != null && showsLoss(entry, hold.grant.session())) {
      end(client, entry, End.LOST);
    } else if (entry.type() == EntryType.OK && invoked.containsKey(client)) {
      succeeded(client, hold, new OperationRecord(invoked.get(client), entry));
    }
  }

  private void succeeded(int client, @Nullable Hold hold, OperationRecord operation) {
    if (hold != null && WORK.contains(operation.f())) {
      hold.claims.add(operation);
    } else if (hold == null && GRANTS.contains(operation.f())) {
      Hold granted = new Hold(client, operation);
      waiters.remove(client);
      holds.put(client, granted);
      begun.accept(granted);
    }
  }

  private void end(int client, Entry entry, End how) {
    waiters.remove(client);
    Hold hold = holds.remove(client);
    if (hold != null) {
      hold.ended = entry;
      hold.end = how;
    }
  }

  /** The clients that hold a lock now, in ascending order. */
  public List<Integer> holders() {
    return List.copyOf(holds.keySet());
  }

  /** The clients that have asked for a lock, and have neither got it nor released it since. */
  public List<Integer> waiters() {
    return List.copyOf(waiters);
  }

  /**
   * Whether the holders leave no room for a request. A reader may have to queue behind a writer.
   */
  public boolean isFull(Entry request) {
    return !request.f().equals("announce")
        && holds.values().stream().filter(it -> it.key().equals(request.key())).count()
            >= permits(request);
  }

  /** How many clients may hold what a request asks for, unless they are readers. */
  public static long permits(Entry request) {
    return Events.fields(request).get(PERMITS) instanceof Long count ? Math.max(1, count) : 1;
  }

  public static boolean isShared(Entry request) {
    return Boolean.TRUE.equals(Events.fields(request).get(SHARED));
  }
}
