package dev.assay.checker.history;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.RandomAccess;
import java.util.Set;
import java.util.function.IntUnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A history with its operations paired and its events indexed, once for all checkers. {@link
 * Operations} and {@link Events} use these indexes; to other code it is an immutable list. In a
 * run's history, each process has the {@linkplain Actor#name name} of its client.
 *
 * <p>A history read from a file is packed: entries and operations are decoded on each access, so
 * they are equal from call to call, but not identical.
 */
@SuppressWarnings("EnumOrdinal") // Ordinals index arrays in memory, and are never stored.
public final class ReadHistory extends AbstractList<Entry> implements RandomAccess {
  private static final int PREFETCHED = 256;
  private static final int TYPES = EntryType.values().length;

  private final List<Entry> entries;
  private final Pairing pairing = new Pairing();
  private final List<Entry> besideOperations = new ArrayList<>();

  /** By client operation: its number among all operations, and the number of its key. */
  private final IntColumn ofClients = new IntColumn();

  private final IntColumn keys = new IntColumn();

  /** From 1; 0 stands for no key. */
  private final Map<String, Integer> keyNumbers = new HashMap<>();

  private final Map<String, long[]> counts = new HashMap<>();
  private int clients;
  private long latestTime = -1;
  private boolean timesAscend = true;

  private ReadHistory(List<Entry> entries) {
    this.entries = entries;
  }

  /** Indexes a history; a {@code HistoryException} names the index of any inconsistency. */
  public static ReadHistory of(List<Entry> entries) {
    ReadHistory history = unchecked(entries);
    history.pairing.requireConsistent();
    return history;
  }

  /** As {@link #of}, but an inconsistency is reported only when operations are accessed. */
  public static ReadHistory unchecked(List<Entry> entries) {
    if (entries instanceof ReadHistory read) {
      return read;
    }
    ReadHistory history = new ReadHistory(new ArrayList<>(entries));
    history.entries.forEach(history::index);
    if (history.clients > 0) {
      history.entries.replaceAll(history::named);
    }
    return history;
  }

  /** Packs entries as they stream in. Reports inconsistencies as {@link #unchecked} does. */
  public static ReadHistory packed(Stream<Entry> entries) {
    Packer packer = new Packer();
    entries.forEachOrdered(packer::add);
    return packer.history;
  }

  /** Fills a packed history. Used by one thread at a time. */
  public static final class Packer {
    /** An entry's place in the pages, and its share of the indexes of operations. */
    private static final int INDEX_BYTES = 16;

    /** An event is also kept unpacked. */
    private static final int EVENT_BYTES = 400;

    private final PackedEntries rows = new PackedEntries();
    private final ReadHistory history = new ReadHistory(rows);

    public void add(Entry entry) {
      rows.append(entry);
      history.index(entry);
      rows.clients = history.clients;
    }

    /** The history so far. It is a view, which must not be in use while an entry is added. */
    public ReadHistory entries() {
      return history;
    }

    /** The approximate memory that the history takes. */
    public long bytes() {
      return rows.bytes()
          + (long) INDEX_BYTES * rows.size()
          + (long) EVENT_BYTES * history.besideOperations.size();
    }
  }

  private void index(Entry entry) {
    pairing.accept(entry);
    if (!Events.isOfOperation(entry)) {
      if (clients == 0 && entry.f().equals(Events.RUN)) {
        clients = Events.clients(List.of(entry));
      }
      besideOperations.add(named(entry));
      return;
    }
    counts.computeIfAbsent(entry.f(), _ -> new long[TYPES])[entry.type().ordinal()]++;
    timesAscend &= entry.time() >= latestTime;
    latestTime = entry.time();
    if (entry.type() == EntryType.INVOKE) {
      ofClients.add(pairing.invocations.size() - 1);
      keys.add(keyNumber(entry.key()));
    }
  }

  private Entry named(Entry entry) {
    return clients > 0
            && entry.actor() instanceof Actor.Client(int process, int of)
            && of != clients
        ? entry.withActor(new Actor.Client(process, clients))
        : entry;
  }

  private int keyNumber(@Nullable String key) {
    Integer number = key == null ? Integer.valueOf(0) : keyNumbers.get(key);
    if (number == null) {
      number = keyNumbers.size() + 1;
      keyNumbers.put(key, number);
    }
    return number;
  }

  /** The clients' operations, in invocation order. */
  public List<OperationRecord> ofClients() {
    return operations(ofClients.size(), ofClients::get);
  }

  List<OperationRecord> all() {
    return operations(pairing.invocations.size(), number -> number);
  }

  /** The clients' operations on each key: those without a key, then keys as they first occur. */
  public List<List<OperationRecord>> byKey() {
    pairing.requireConsistent();
    int[] next = new int[keyNumbers.size() + 2];
    for (int operation = 0; operation < keys.size(); operation++) {
      next[keys.get(operation) + 1]++;
    }
    int[] lines = new int[2 * keys.size()];
    List<List<OperationRecord>> groups = new ArrayList<>();
    for (int key = 0; key < next.length - 1; key++) {
      if (next[key + 1] > 0) {
        groups.add(new OfKey(lines, next[key], next[key + 1]));
      }
      next[key + 1] += next[key];
    }
    for (int operation = 0; operation < keys.size(); operation++) {
      int at = 2 * next[keys.get(operation)]++;
      lines[at] = pairing.invocations.get(ofClients.get(operation));
      lines[at + 1] = pairing.completions.get(ofClients.get(operation));
    }
    return groups;
  }

  /** A slice of an array that holds the positions of each operation's two lines. */
  private final class OfKey extends AbstractList<OperationRecord> implements RandomAccess {
    private final int[] lines;
    private final int first;
    private final int count;

    private OfKey(int[] lines, int first, int count) {
      this.lines = lines;
      this.first = first;
      this.count = count;
    }

    @Override
    public OperationRecord get(int at) {
      int pair = 2 * (first + Objects.checkIndex(at, count));
      return operation(lines[pair], lines[pair + 1]);
    }

    @Override
    public int size() {
      return count;
    }

    @Override
    public Object[] toArray() {
      Object[] all = new Object[count];
      for (int at = 0; at < count; at++) {
        if (at % PREFETCHED == 0 && entries instanceof PackedEntries rows) {
          rows.prefetch(lines, 2 * (first + at), 2 * (first + Math.min(count, at + PREFETCHED)));
        }
        all[at] = get(at);
      }
      return all;
    }
  }

  private List<OperationRecord> operations(int count, IntUnaryOperator numbers) {
    pairing.requireConsistent();
    return Operations.view(
        count,
        at -> {
          int number = numbers.applyAsInt(at);
          return operation(pairing.invocations.get(number), pairing.completions.get(number));
        });
  }

  private OperationRecord operation(int invocation, int completion) {
    return new OperationRecord(
        get(invocation), completion == Pairing.NONE ? null : get(completion));
  }

  /** The kinds of the clients' operations. */
  public Set<String> kinds() {
    return Set.copyOf(counts.keySet());
  }

  /** How many lines of clients' operations have this kind and type. */
  public long count(String f, EntryType type) {
    long[] byType = counts.get(f);
    return byType == null ? 0 : byType[type.ordinal()];
  }

  /** By position, the position of the other line of its operation; -1 if there is none. */
  public int[] partners() {
    int[] partners = new int[size()];
    Arrays.fill(partners, Pairing.NONE);
    for (int operation = 0; operation < pairing.invocations.size(); operation++) {
      int end = pairing.completions.get(operation);
      if (end != Pairing.NONE) {
        partners[end] = pairing.invocations.get(operation);
        partners[partners[end]] = end;
      }
    }
    return partners;
  }

  List<Entry> besideOperations() {
    return Collections.unmodifiableList(besideOperations);
  }

  boolean timesAscend() {
    return timesAscend;
  }

  @Override
  public Entry get(int index) {
    return entries.get(index);
  }

  @Override
  public int size() {
    return entries.size();
  }
}
