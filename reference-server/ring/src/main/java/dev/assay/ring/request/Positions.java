package dev.assay.ring.request;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * How far a client has followed each ensemble. It knows one number, that of the last answer that it
 * got, and names it when it comes back. Here its answers are numbered, and for the last ones it is
 * known where each ensemble was: so a watch that is set again tells what was missed, and no more.
 */
public final class Positions {
  /** So many answers may be on their way when a connection ends. */
  private static final int MOST = 64;

  private final ArrayDeque<Seen> newest = new ArrayDeque<>();

  /** Where the ensembles were before those. */
  private final Map<String, Seen> before = new TreeMap<>();

  private long number;

  /** With this answer the client has seen what an ensemble did up to a position. */
  record Seen(long number, String ensemble, long position) {}

  /** The client is back, with the number of the last answer that it got. */
  public void resume(long lastNumber) {
    number = lastNumber;
    newest.removeIf(each -> each.number > lastNumber);
    before.values().removeIf(each -> each.number > lastNumber);
  }

  /** The number of the next answer, which is an ensemble's. */
  public long answered(String ensemble, long position) {
    add(new Seen(++number, ensemble, position));
    return number;
  }

  /** That of the last answer. */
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

  /** Up to where a client with this answer has certainly followed an ensemble. */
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

  /** As it is stored, for the next router. */
  String write() {
    return all().stream()
        .map(each -> "seen " + each.number + " " + each.ensemble + " " + each.position + "\n")
        .collect(Collectors.joining());
  }

  /** One line of that. */
  void read(String[] words) {
    add(new Seen(Long.parseLong(words[1]), words[2], Long.parseLong(words[3])));
  }
}
