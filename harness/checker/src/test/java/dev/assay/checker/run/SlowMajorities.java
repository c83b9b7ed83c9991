package dev.assay.checker.run;

import java.util.ArrayList;
import java.util.List;

/** An oracle that examines every majority and every fault in each millisecond of a run. */
final class SlowMajorities {
  /** What a fault does to its one node. */
  enum Harm {
    DEAD,
    CUT_OFF,
    HEARD_ONLY,
    SLOW,
    WITHOUT_CLIENTS,
    UNKNOWN
  }

  /** A fault of one node, by the times at which it begins, is proven, ends, and is over. */
  record Fault(Harm harm, String node, int begun, int proven, int ending, int over) {
    private boolean lasts(int at) {
      return begun <= at && at < over;
    }

    private boolean isActive(int at) {
      return proven <= at && at < ending;
    }

    private boolean isClean() {
      return harm == Harm.DEAD || harm == Harm.CUT_OFF;
    }
  }

  /** One operation of the one client of a node. */
  record Asked(String node, int at, int ended, boolean answered) {}

  /** Times in which nobody is judged, both ends included. */
  record Pause(int from, int to) {}

  private final List<Fault> faults;
  private final List<Asked> asked;
  private final List<Pause> pauses;
  private final int end;
  private final int failover;
  private int longest;
  private boolean stuck;

  SlowMajorities(
      List<List<String>> majorities,
      List<Fault> faults,
      List<Asked> asked,
      List<Pause> pauses,
      int end,
      int failover) {
    this.faults = faults;
    this.asked = asked;
    this.pauses = pauses;
    this.end = end;
    this.failover = failover;
    majorities.forEach(this::look);
  }

  boolean isStuck() {
    return stuck;
  }

  /** How long a majority was left alone in one piece. */
  int longest() {
    return longest;
  }

  private void look(List<String> majority) {
    int from = -1;
    int harmed = -1;
    for (int at = 0; at <= end; at++) {
      harmed = isHarmed(majority, at) ? at : harmed;
      boolean alone = at < end && isLeftAlone(majority, at) && isWell(majority, harmed, at);
      if (alone && from < 0) {
        from = at;
      } else if (!alone && from >= 0) {
        longest = Math.max(longest, at - from);
        stuck |= isStuck(majority, from, at);
        from = -1;
      }
    }
  }

  private boolean isHarmed(List<String> majority, int at) {
    return faults.stream()
        .filter(fault -> fault.lasts(at))
        .anyMatch(fault -> fault.harm() == Harm.UNKNOWN || majority.contains(fault.node()));
  }

  private boolean isLeftAlone(List<String> majority, int at) {
    List<Fault> now = faults.stream().filter(fault -> fault.lasts(at)).toList();
    return pauses.stream().noneMatch(pause -> pause.from() <= at && at < pause.to())
        && !isHarmed(majority, at)
        && now.stream().anyMatch(fault -> fault.proven() <= at)
        && now.stream()
            .filter(fault -> fault.harm() != Harm.WITHOUT_CLIENTS)
            .allMatch(fault ->
                now.stream()
                        .anyMatch(other ->
                            other.node().equals(fault.node())
                                && other.isClean()
                                && other.isActive(at))
                    || (fault.isClean() && at >= fault.ending()));
  }

  /** Each node has answered a client since it was harmed last. */
  private boolean isWell(List<String> majority, int harmed, int at) {
    return harmed < 0
        || majority.stream()
            .allMatch(node ->
                asked.stream()
                    .anyMatch(each ->
                        each.node().equals(node)
                            && each.answered()
                            && each.at() > harmed
                            && each.ended() <= at));
  }

  private boolean isStuck(List<String> majority, int from, int to) {
    List<Asked> own = asked.stream().filter(each -> majority.contains(each.node())).toList();
    List<Integer> starts = new ArrayList<>(List.of(from));
    own.stream()
        .filter(each -> each.answered() && each.ended() > from && each.ended() <= to)
        .forEach(each -> starts.add(each.ended()));
    for (int start : List.copyOf(starts)) {
      own.stream()
          .map(Asked::at)
          .filter(at -> at >= start)
          .min(Integer::compare)
          .ifPresent(starts::add);
    }
    return starts.stream()
        .anyMatch(start ->
            start + failover < to
                && own.stream()
                    .noneMatch(each ->
                        each.answered() && each.ended() > start && each.ended() <= start + failover)
                && isKeptAsking(own, start));
  }

  private boolean isKeptAsking(List<Asked> own, int start) {
    int half = start + failover / 2;
    int late = start + failover;
    return own.stream().anyMatch(each -> each.at() >= start && each.at() <= half)
        && own.stream()
            .anyMatch(each ->
                each.at() >= start
                    && each.at() <= late
                    && (each.at() >= half || each.ended() >= late));
  }
}
