package dev.assay.ring.request;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Tracks a client's position at each ensemble. A reconnecting client reports only one number, that
 * of its last reply. So the router numbers the replies and records each ensemble's position for the
 * recent ones, and a restored watch fires for exactly the missed changes.
 */
public final class Positions {
  /** The number of replies that may be in flight when a connection ends. */
  private static final int MOST = 64;

  private final ArrayDeque<Seen> newest = new ArrayDeque<>();

  /** Each ensemble's last position before those replies. */
  private final Map<String, Seen> before = new TreeMap<>();

  private long number;

  /** With reply {@code number}, the client has seen an ensemble up to a position. */
  record Seen(long number, String ensemble, long position) {}

  /** Resumes from the number of the last reply that the client received. */
  public void resume(long lastNumber) {
    number = lastNumber;
    newest.removeIf(each -> each.number > lastNumber);
    before.values().removeIf(each -> each.number > lastNumber);
  }

  /** Records an ensemble's reply and returns its number. */
  public long answered(String ensemble, long position) {
    add(new Seen(++number, ensemble, position));
    return number;
  }

  public long last() {
    return number;
  }

  private void add(Seen seen) {
    newest.add(seen);
    if (newest.size() > MOST) {
      Seen oldest = newest.remove();
      before.put(oldest.ensemble, oldest);
    }
  }

  /** The position of an ensemble that a client with this reply has certainly seen. */
  long at(long lastNumber, String ensemble) {
    long position = 0;
    for (Seen each : all()) {
      if (each.number <= lastNumber && each.ensemble.equals(ensemble)) {
        position = Math.max(position, each.position);
      }
    }
    return position;
  }

  private List<Seen> all() {
    List<Seen> all = new ArrayList<>(before.values());
    all.addAll(newest);
    return all;
  }

  /** The stored form, for the next router. */
  String write() {
    return all().stream()
        .map(each -> "seen " + each.number + " " + each.ensemble + " " + each.position + "\n")
        .collect(Collectors.joining());
  }

  /** Parses one line of the stored form. */
  void read(String[] words) {
    add(new Seen(Long.parseLong(words[1]), words[2], Long.parseLong(words[3])));
  }
}
