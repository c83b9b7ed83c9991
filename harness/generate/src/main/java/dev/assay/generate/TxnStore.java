package dev.assay.generate;

import dev.assay.checker.history.Nil;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;

/**
 * Lists or registers under atomic transactions of one to four reads and writes. A fixed number of
 * keys is in use at a time; a key is retired after 32 writes. A transaction reads a register before
 * writing it, which fixes the version order; there would be too many orders to try.
 */
final class TxnStore extends Store {
  private static final int WRITES_PER_KEY = 32;
  private static final int MOST_OPERATIONS = 4;

  private final Kind kind;

  /** For each key, the list's elements or the register's one value. */
  private final Map<Long, List<Object>> content = new HashMap<>();

  private final List<Long> active = new ArrayList<>();
  private final int[] writes;
  private long nextKey;
  private long last;

  enum Kind {
    LISTS("append"),
    REGISTERS("w"),
    /** Registers whose keys are never retired. */
    MULTI_REGISTER("w");

    final String write;

    Kind(String write) {
      this.write = write;
    }

    /** What a read returns after these writes. */
    Object shown(List<?> values) {
      return this == LISTS ? List.copyOf(values) : values.isEmpty() ? Nil.NIL : values.getLast();
    }
  }

  TxnStore(Setup setup, Kind kind) {
    super(setup);
    this.kind = kind;
    this.writes = new int[keys];
    for (int slot = 0; slot < writes.length; slot++) {
      active.add(newKey());
    }
  }

  private Long newKey() {
    return nextKey++;
  }

  @Override
  public Request draw(int process) {
    int operations = 1 + random.nextInt(MOST_OPERATIONS);
    List<Object> parts = new ArrayList<>(operations);
    boolean changes = false;
    for (int at = 0; at < operations; at++) {
      int slot = random.nextInt(writes.length);
      boolean read = random.nextBoolean();
      Long key = active.get(slot);
      if (read || blind(parts, key)) {
        parts.add(List.of("r", key, Nil.NIL));
      }
      if (!read) {
        parts.add(List.of(kind.write, key, ++last));
      }
      changes |= !read;
      if (!read && ++writes[slot] == WRITES_PER_KEY && kind != Kind.MULTI_REGISTER) {
        writes[slot] = 0;
        active.set(slot, newKey());
      }
    }
    return new Request("txn", null, parts, changes);
  }

  /** Whether a write would go to a register that the transaction has not accessed yet. */
  private boolean blind(List<Object> parts, Long key) {
    return kind != Kind.LISTS
        && parts.stream().noneMatch(part -> part instanceof List<?> it && key.equals(it.get(1)));
  }

  @Override
  public Answer perform(int process, Request request) {
    List<Object> done = new ArrayList<>();
    for (Object part : (List<?>) Objects.requireNonNull(request.value())) {
      List<?> triple = (List<?>) part;
      Long key = (Long) triple.get(1);
      if (triple.getFirst().equals("r")) {
        done.add(List.of("r", key, kind.shown(content.getOrDefault(key, List.of()))));
      } else {
        List<Object> values = content.computeIfAbsent(key, _ -> new ArrayList<>());
        if (kind != Kind.LISTS) {
          values.clear();
        }
        values.add(triple.getLast());
        done.add(part);
      }
    }
    return Answer.ok(done);
  }

  @Override
  public List<Plant> plants() {
    return TxnPlants.of(kind, this::newKey);
  }

  /**
   * Transaction anomalies, named as in the literature, each planted on two fresh keys.
   *
   * <p>Notation: {@code x=1} writes or appends 1 to x; {@code x:12} reads the list [1, 2], or 2
   * from a register; {@code x:} reads nothing. Transactions separated by bars overlap; each has its
   * own process unless a letter names one. Those after a semicolon begin once all before it have
   * completed. An exclamation mark makes a transaction fail.
   */
  record TxnPlants(
      Kind kind, Script script, Map<String, Long> keys, Map<String, Integer> processes) {
    /** Each plant's name, the stores it applies to, its description and its script. */
    private static final String ALL =
        """
        G0 lists: two transactions write two keys in opposite orders
          x=1 y=1 | x=2 y=2 | x:12 | y:21
        G1a all: a read shows what a failed transaction wrote
          ! x=1 ; x:1
        G1b all: a read shows an intermediate write of another transaction
          x=1 x=2 | x:1 | x:12
        G1c all: two transactions see each other's writes
          x=1 y:1 | y=1 x:1
        fractured-read all: a read sees only some of a transaction's writes
          x=1 y=1 | x:1 y:
        G-single all: a read sees a write, but misses an earlier write that it depends on
          x=1 | x:1 y=1 | y:1 x:
        G-nonadjacent all: two reads see two writes in different orders
          x=1 | y=1 | x:1 y: | y:1 x:
        G2-item all: each of two transactions misses the other's write
          x=1 y: | y=1 x:
        G0-process lists: a process's writes are in the wrong order
          A x=1 ; A x=2 ; x:21
        G1c-process transactions: a process reads what it writes later
          A x:1 ; A x=1
        G-single-process transactions: a process misses its own write
          A x=1 ; A x: ; A x:1
        G0-realtime lists: a write takes effect before one that had already completed
          x=1 ; x=2 ; x:21
        G1c-realtime all: a read shows a value before its write begins
          x:1 ; x=1
        G-single-realtime all: a read misses a write that had completed
          x=1 ; A x: ; A x:1
        internal all: a transaction does not see its own write
          x=1 x:
        future-read all: a transaction reads what it writes only later
          x:1 x=1
        lost-update all: two transactions read the same version and both replace it
          x: x=1 | x: x=2
        duplicate-elements lists: a read shows an element twice
          x=1 ; x:11
        incompatible-order lists: two reads disagree on the order
          x=1 | x=2 | x:1 | x:2
        phantom-read all: a read shows a value that no client wrote
          x:7
        """;

    private TxnPlants(Kind kind, Supplier<Long> newKey, Script script) {
      this(kind, script, Map.of("x", newKey.get(), "y", newKey.get()), new HashMap<>());
    }

    static List<Plant> of(Kind kind, Supplier<Long> newKey) {
      boolean several = kind == Kind.MULTI_REGISTER;
      List<Plant> plants = new ArrayList<>();
      List<String> lines = ALL.lines().toList();
      for (int at = 0; at < lines.size(); at += 2) {
        String[] head = lines.get(at).split("[ :]+", 3);
        String steps = lines.get(at + 1).strip();
        boolean shown =
            switch (head[1]) {
              case "lists" -> kind == TxnStore.Kind.LISTS;
              // The multi-register check always uses real-time order, not process order.
              case "transactions" -> !several;
              default -> true;
            };
        if (shown) {
          plants.add(
              new Plant(
                  head[0],
                  several ? "non-linearizable" : head[0],
                  head[2],
                  each -> new TxnPlants(kind, newKey, each).show(steps)));
        }
      }
      return plants;
    }

    private void show(String steps) {
      for (String together : steps.split(" ; ", -1)) {
        script.together(
            Arrays.stream(together.split(" [|] ", -1))
                .map(this::faked)
                .toArray(Script.Faked[]::new));
      }
    }

    private Script.Faked faked(String transaction) {
      List<Object> asked = new ArrayList<>();
      List<Object> done = new ArrayList<>();
      boolean fails = false;
      Integer process = null;
      for (String part : transaction.split(" ", -1)) {
        if (part.length() == 1) {
          fails = part.equals("!");
          process = fails ? null : processes.computeIfAbsent(part, _ -> script.process());
          continue;
        }
        Long key = keys.get(part.substring(0, 1));
        List<Long> values =
            part.substring(2).chars().mapToObj(digit -> (long) digit - '0').toList();
        boolean write = part.charAt(1) == '=';
        asked.add(write ? List.of(kind.write, key, values.getFirst()) : List.of("r", key, Nil.NIL));
        done.add(write ? asked.getLast() : List.of("r", key, kind.shown(values)));
      }
      return new Script.Faked(
          process == null ? script.process() : process,
          new Request("txn", null, asked, true),
          fails ? Answer.fail(asked, "aborted") : Answer.ok(done));
    }
  }
}
