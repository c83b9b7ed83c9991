package dev.assay.tools.bench;

import com.sun.management.OperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** The readings of a benchmark's rounds, by name. */
final class Rounds {
  private final Map<String, List<Reading>> readings = new LinkedHashMap<>();

  interface Round {
    /** Measured rounds are numbered from 1; warm-up rounds end with 0. */
    List<Reading> measure(int number) throws IOException, InterruptedException;
  }

  static Rounds measure(int warmUp, int rounds, Round round)
      throws IOException, InterruptedException {
    Rounds all = new Rounds();
    for (int number = 1 - warmUp; number <= rounds; number++) {
      List<Reading> measured = round.measure(number);
      all.add(number > 0 ? measured : List.of());
    }
    return all;
  }

  void add(List<Reading> round) {
    round.forEach(each -> readings.computeIfAbsent(each.name(), _ -> new ArrayList<>()).add(each));
  }

  /** One figure for each name, in the order of the first round. */
  List<Figure> figures(String prefix) {
    return readings.keySet().stream().map(name -> figure(name, prefix + name)).toList();
  }

  /** The figures beside a peer's. Lost requests have no ratio, and appear only if there are any. */
  List<Figure> beside(String who, Rounds peer, String prefix) {
    List<Figure> all = new ArrayList<>();
    readings.forEach((name, own) -> {
      Figure mine = figure(name, prefix + name);
      Figure its = peer.figure(name, prefix + name + "-by-peer");
      if (name.endsWith(".lost")) {
        Stream.of(mine, its).filter(lost -> lost.most() > 0).forEach(all::add);
      } else {
        Double[] ratios = new Double[own.size()];
        Arrays.setAll(ratios, round -> own.get(round).value() / peer.of(name).get(round).value());
        all.add(mine.against(who, its.value(), ratios));
      }
    });
    return all;
  }

  private Figure figure(String name, String as) {
    return Figure.of(as, of(name).getFirst().unit(), of(name).stream().mapToDouble(Reading::value));
  }

  private List<Reading> of(String name) {
    return Objects.requireNonNull(readings.get(name), name);
  }

  /** The CPU time of this process in nanoseconds, with its compiler and garbage collector. */
  static long processCpu() {
    return ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getProcessCpuTime();
  }
}
