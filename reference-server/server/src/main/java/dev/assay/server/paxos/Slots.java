package dev.assay.server.paxos;

import dev.assay.server.log.LogEntry;
import dev.assay.server.log.MemoryBudget;
import dev.assay.server.log.SnapshotFileWriter;
import dev.assay.server.log.Storage;
import dev.assay.server.log.Zxid;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A node's acceptor for all slots, and the decisions that the node knows.
 *
 * <p>Its state is in the log: promises as epochs, and each {@link Vote} as an entry, in write
 * order. A slot that is accepted again gets another entry, and the last one counts. A snapshot is
 * tagged with the last log position that it makes redundant, so undecided votes stay in the log.
 */
class Slots {
  /** The no-op, proposed for a slot that needs a decision but has no value. */
  static final byte[] NOTHING = {};

  private final Storage storage;
  private final MemoryBudget budget;
  private final TreeMap<Long, Acceptor<Place>> open = new TreeMap<>();
  private final Places places = new Places();
  private long openBytes;

  /** All decisions up to here are known. */
  private long chosen;

  /** All decisions up to here were known before the last start. */
  private long recorded;

  /** The chosen slot in the newest vote written since the start. */
  private long written;

  /** The log position of the newest snapshot. */
  private long snapshot;

  /** A vote's log position, and the size of its value. */
  private record Place(long position, int bytes) {}

  /** Recovers from the log; {@code shown} is the header of the newest snapshot. */
  Slots(Storage.Opened opened, MemoryBudget budget, Shown shown) {
    this.storage = opened.storage();
    this.budget = budget;
    this.snapshot = opened.snapshot();
    this.chosen = shown.slot();
    places.reset(chosen + 1);
    long at = storage.history().base();
    while (storage.history().reachesAbove(at)) {
      LogEntry entry = storage.history().next(at);
      at = entry.zxid();
      Vote vote = Vote.of(entry.payload());
      recorded = Math.max(recorded, vote.chosen());
      if (vote.slot() > chosen) {
        take(vote, new Place(at, vote.value().length));
      }
    }
    if (at == 0) {
      write(new Vote(0, 0, 0, NOTHING));
    }
  }

  /** Writes an empty vote if no vote records the current chosen slot. */
  void recordChosen() {
    if (chosen > Math.max(recorded, written)) {
      write(new Vote(0, 0, chosen, NOTHING));
    }
  }

  private long write(Vote vote) {
    written = vote.chosen();
    long last = storage.history().last();
    long next =
        last == 0 ? Zxid.PAXOS : Zxid.exhausted(last) ? Zxid.of(Zxid.epoch(last) + 1, 1) : last + 1;
    storage.append(new LogEntry(next, vote.toBytes()));
    return next;
  }

  private void take(Vote vote, Place place) {
    Acceptor<Place> acceptor = open.computeIfAbsent(vote.slot(), _ -> new Acceptor<>());
    Proposal<Place> before = acceptor.accepted();
    openBytes += place.bytes() - (before == null ? 0 : before.value().bytes());
    if (!acceptor.accept(new Proposal<>(vote.number(), place))) {
      throw new IllegalArgumentException(
          "in Paxos slot %s, a vote for proposal %s follows a vote for a higher-numbered proposal"
              .formatted(vote.slot(), vote.number()));
    }
  }

  Storage storage() {
    return storage;
  }

  /** Runs an action once all earlier promises and votes are durable. */
  void whenDurable(Runnable action) {
    storage.whenDurable(action);
  }

  /** The same for acceptances. */
  void whenAccepted(Runnable action) {
    whenDurable(action);
  }

  long promised() {
    return storage.acceptedEpoch();
  }

  /** Promises, for all slots, to accept nothing below a number; no greater one may be promised. */
  void promise(long number) {
    if (number > promised()) {
      storage.acceptEpoch(number);
    }
  }

  long chosen() {
    return chosen;
  }

  /** Whether there is memory for more undecided values, and the disk keeps up. */
  boolean hasRoom() {
    return openBytes <= 2 * budget.windowBytes() && !storage.diskBehind();
  }

  /** Accepts a value unless a greater number is promised. A decided slot needs no new vote. */
  boolean accept(long number, long slot, byte[] value) {
    if (slot <= chosen || accepted(slot) == number) {
      return true;
    }
    if (number < promised()) {
      return false;
    }
    Vote vote = new Vote(number, slot, chosen, value);
    take(vote, new Place(write(vote), value.length));
    return true;
  }

  /** The number of the proposal accepted for a slot that is undecided here, or 0. */
  long accepted(long slot) {
    Acceptor<Place> acceptor = open.get(slot);
    Proposal<Place> accepted = acceptor == null ? null : acceptor.accepted();
    return accepted == null ? 0 : accepted.number();
  }

  /**
   * Learns the next slot, which the leader of {@code number} reports as decided. The local value is
   * the decision only if it was accepted under that number; returns whether the slot was learned.
   */
  boolean learnNext(long number) {
    long next = chosen + 1;
    long accepted = accepted(next);
    if (accepted == 0 || !(next <= recorded || isDecision(accepted, number))) {
      return false;
    }
    long position = remove(next).position();
    places.add(position);
    storage.applied(position);
    chosen = next;
    return true;
  }

  boolean isDecision(long accepted, long number) {
    return accepted == number;
  }

  private Place remove(long slot) {
    Acceptor<Place> acceptor = open.remove(slot);
    Proposal<Place> accepted = acceptor == null ? null : acceptor.accepted();
    if (accepted == null) {
      throw new IllegalStateException("nothing is accepted for slot " + slot);
    }
    openBytes -= accepted.value().bytes();
    return accepted.value();
  }

  /** The accepted or decided value of a slot; null if the log does not have it. */
  byte @Nullable [] value(long slot) {
    Acceptor<Place> acceptor = open.get(slot);
    Proposal<Place> accepted = acceptor == null ? null : acceptor.accepted();
    long place = accepted == null ? places.of(slot) : accepted.value().position();
    return place <= storage.history().base()
        ? null
        : Vote.of(storage.history().next(place - 1).payload()).value();
  }

  /** All proposals that are accepted but undecided here. */
  List<Message.Open> open() {
    List<Message.Open> all = new ArrayList<>();
    for (long slot : open.keySet()) {
      byte[] value = value(slot);
      if (value != null) {
        all.add(new Message.Open(slot, new Proposal<>(accepted(slot), value)));
      }
    }
    return all;
  }

  /** Keeps the log from the given slot on, for peers that still need it. */
  void keepFrom(LongSupplier slot) {
    storage.keepAbove(() -> {
      long place = places.of(slot.getAsLong());
      return place == Places.GONE ? Long.MAX_VALUE : place - 1;
    });
  }

  // Snapshots.

  /** The last log position that a snapshot of all decisions up to a slot makes redundant. */
  long coveredBy(long slot) {
    long lowest = Long.MAX_VALUE;
    for (Acceptor<Place> acceptor : open.tailMap(slot, false).values()) {
      Proposal<Place> accepted = acceptor.accepted();
      lowest = accepted == null ? lowest : Math.min(lowest, accepted.value().position());
    }
    return lowest == Long.MAX_VALUE ? storage.history().last() : storage.history().before(lowest);
  }

  /** Writes a snapshot of all known decisions, if it makes any of the log redundant. */
  boolean snapshot(long position, Supplier<Iterator<byte[]>> chunks) {
    places.dropThrough(storage.history().base());
    long covered = coveredBy(chosen);
    if (covered <= snapshot) {
      return false;
    }
    snapshot = covered;
    storage.snapshot(covered, behind(new Shown(chosen, position).toBytes(), chunks.get()));
    return true;
  }

  private static Iterator<byte[]> behind(byte[] first, Iterator<byte[]> others) {
    return new Iterator<>() {
      private boolean begun;

      @Override
      public boolean hasNext() {
        return !begun || others.hasNext();
      }

      @Override
      public byte[] next() {
        byte[] next = begun ? others.next() : first;
        begun = true;
        return next;
      }
    };
  }

  /** Starts receiving a leader's snapshot. */
  SnapshotFileWriter install(Shown shown) {
    SnapshotFileWriter begun = storage.install(coveredBy(shown.slot()));
    var _ = begun.add(shown.toBytes(), () -> {});
    return begun;
  }

  /** Adopts a fully received snapshot; its decisions count as known once it is durable. */
  void adopt(SnapshotFileWriter whole, Shown shown, Consumer<Iterator<byte[]>> done) {
    storage.adopt(
        whole,
        chunks -> {
          var _ = chunks.next();
          snapshot = whole.zxid();
          chosen = shown.slot();
          places.reset(chosen + 1);
          for (long slot : List.copyOf(open.headMap(chosen, true).keySet())) {
            var _ = remove(slot);
          }
          done.accept(chunks);
        });
  }
}
