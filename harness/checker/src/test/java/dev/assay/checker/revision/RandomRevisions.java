package dev.assay.checker.revision;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.play.Recording;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Plays a short random history on a store with compactions, other users and two watch streams. */
final class RandomRevisions {
  private static final List<String> KEYS = List.of("a0", "a1", "b0");
  private static final List<String> PREFIXES = List.of("", "", "a", "b0");
  private static final int CLIENTS = 3;
  private static final int FIRST_OBSERVER = 1_000_000;

  private final RandomGenerator random;
  private final boolean careless;
  private final Recording history = new Recording();
  private final ModelRevisions store = new ModelRevisions();
  private final ModelStream[] streams = new ModelStream[2];
  private final Map<Integer, Entry> sent = new HashMap<>();
  private final Map<Integer, Map<String, Object>> results = new HashMap<>();

  /** The operations that ended as {@code info}, and may still take effect. */
  private final Deque<Entry> delayed = new ArrayDeque<>();

  private final int[] processes = IntStream.range(0, CLIENTS).toArray();
  private int unknownLeft;
  private long oldest;
  private long lastValue;
  private long lastWatch;

  /** A {@code careless} store now and then takes the wrong branch, or forgets its last change. */
  RandomRevisions(RandomGenerator random, int mostUnknown, boolean careless) {
    this.random = random;
    this.unknownLeft = mostUnknown;
    this.careless = careless;
    Arrays.setAll(streams, _ -> new ModelStream(store, random));
  }

  List<Entry> play() {
    for (int left = 20 + random.nextInt(130); left > 0; left--) {
      int choice = random.nextInt(40);
      if (choice < 18) {
        client(random.nextInt(CLIENTS));
      } else if (choice < 37) {
        observer(random.nextInt(3) / 2);
      } else if (choice == 37 && random.nextBoolean()) {
        oldest = random.nextLong(Math.min(oldest, store.revision()), store.revision() + 1);
      } else if (choice == 37) {
        store.skip();
      } else if (!delayed.isEmpty()) {
        var _ = store.execute(delayed.remove(), oldest, false);
      } else if (careless && store.revision() > 0 && random.nextInt(8) == 0) {
        store.rewind(store.revision() - 1);
      }
    }
    unknownLeft = 0;
    for (int slot = 0; slot < CLIENTS; slot++) {
      while (sent.containsKey(slot)) {
        client(slot);
      }
    }
    return history.entries();
  }

  private void client(int slot) {
    Entry call = sent.get(slot);
    Map<String, Object> result = results.get(slot);
    if (call == null) {
      invoke(processes[slot]);
      sent.put(slot, history.entries().getLast());
    } else if (unknownLeft > 0 && random.nextInt(5) == 0) {
      unknownLeft--;
      if (result == null) {
        delayed.add(call);
      }
      complete(slot, call, EntryType.INFO, call.value());
      processes[slot] += CLIENTS;
    } else if (result != null) {
      complete(slot, call, EntryType.OK, result);
    } else {
      boolean wrongly = careless && random.nextInt(6) == 0;
      result = random.nextInt(12) == 0 ? null : store.execute(call, oldest, wrongly);
      if (result == null) {
        complete(slot, call, EntryType.FAIL, call.value());
      } else {
        results.put(slot, result);
      }
    }
  }

  private void complete(int slot, Entry call, EntryType outcome, @Nullable Object value) {
    history.client(outcome, processes[slot], null, call.f(), call.key(), value);
    sent.remove(slot);
    results.remove(slot);
  }

  private void invoke(int process) {
    String f = any(List.of("put", "put", "delete", "delete", "txn-if", "txn-if", "range", "get"));
    long modified = random.nextInt(3) == 0 ? 0 : Math.max(0, store.revision() - random.nextInt(3));
    Object value =
        switch (f) {
          case "put" -> Map.of("value", ++lastValue);
          case "range" -> Map.of("prefix", any(PREFIXES), "at", anyRevision());
          case "txn-if" -> Map.of("modified", modified, "then", steps(), "else", steps());
          default -> null;
        };
    history.client(EntryType.INVOKE, process, null, f, f.equals("range") ? null : any(KEYS), value);
  }

  private List<Object> steps() {
    List<Object> steps = new ArrayList<>();
    for (String key : KEYS) {
      switch (random.nextInt(6)) {
        case 0, 1 -> steps.add(List.of("put", key, ++lastValue));
        case 2, 3 -> steps.add(List.of("delete", key));
        default -> {}
      }
    }
    Collections.shuffle(steps, random);
    if (random.nextInt(3) == 0) {
      steps.add(random.nextInt(steps.size() + 1), List.of("range", any(PREFIXES), anyRevision()));
    }
    return steps;
  }

  /** Half of them are 0, and some lie in the future. */
  private long anyRevision() {
    return random.nextBoolean() ? 0 : 1 + random.nextLong(store.revision() + 3);
  }

  private String any(List<String> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  private void observer(int slot) {
    int choice = random.nextInt(60);
    if (choice < 8) {
      request(slot, Map.of("watch", ++lastWatch, "prefix", any(PREFIXES), "from", anyRevision()));
    } else if (choice < 14) {
      request(slot, Map.of("progress", true));
    } else if (choice < 16) {
      request(slot, Map.of("unwatch", lastWatch));
    } else if (choice < 42) {
      streams[slot].serve(oldest);
    } else if (choice < 59) {
      for (int left = random.nextInt(6); left >= 0; left--) {
        record(slot, RevisionChecker.RESPONSE, streams[slot].receive());
      }
    } else {
      streams[slot] = new ModelStream(store, random);
      record(slot, RevisionChecker.RESPONSE, Map.of("closed", true));
    }
  }

  private void request(int slot, Map<String, ?> request) {
    streams[slot].send(request);
    record(slot, RevisionChecker.REQUEST, request);
  }

  private void record(int slot, String f, @Nullable Object message) {
    if (message != null) {
      history.client(EntryType.EVENT, FIRST_OBSERVER + slot, null, f, null, message);
    }
  }
}
