package dev.assay.checker.invariant;

import dev.assay.checker.Checker;
import dev.assay.checker.Limits;
import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.checker.verdict.AnomalyNames;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Verdict;
import dev.assay.history.fault.FaultFields;
import dev.assay.history.fault.FaultKind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Checks the guarantee {@code invariants}, and shows its earliest violation. Returns no result if
 * the run claims none.
 */
public final class InvariantChecker implements Checker {
  /** After these, a node may rightly start with older data, or with none. */
  private static final List<String> ERASING =
      FaultKind.words(
          List.of(
              FaultKind.MEMBERSHIP,
              FaultKind.BIT_FLIP,
              FaultKind.TRUNCATE,
              FaultKind.DISK_WIPE,
              FaultKind.DISK_ROLLBACK));

  /** Whether the entry belongs to a fault that deletes or damages a node's data. */
  public static boolean erases(Entry entry) {
    return entry.actor() instanceof Actor.Nemesis
        && entry.type() != EntryType.EVENT
        && (ERASING.contains(entry.f()) || Events.fields(entry).containsKey(FaultFields.ERASES));
  }

  @Override
  public List<Guarantee> check(List<Entry> history, Limits limits) {
    ClaimedInvariants claims = ClaimedInvariants.in(history);
    List<Rule> rules = rules(claims, Events.ours(history));
    if (rules.isEmpty()) {
      return List.of();
    }
    UnreadValues unread = new UnreadValues(history);
    List<Rule> sound = new ArrayList<>(rules);
    sound.removeIf(unread::spoils);
    List<Guarantee> broken = new ArrayList<>();
    Set<String> nodes = new TreeSet<>();
    Set<Object> erasing = new HashSet<>();
    long states = 0;
    for (Entry entry : Events.besideOperations(history).toList()) {
      if (entry.type() == EntryType.EVENT && entry.f().equals(Events.STATE)) {
        NodeState state = NodeState.of(entry);
        nodes.add(state.node());
        states++;
        sound.removeIf(rule -> rule.accept(state).map(broken::add).isPresent());
      } else {
        follow(entry, nodes, erasing, rules);
      }
    }
    sound.forEach(rule -> rule.finish(history).ifPresent(broken::add));
    broken.sort(Comparator.comparingLong(InvariantChecker::shownAt));
    List<String> anomalies =
        broken.stream().map(Guarantee::anomaly).filter(name -> !name.isEmpty()).toList();
    return List.of(
        broken.isEmpty()
            ? summary(rules, states, history, unread)
            : anomalies.isEmpty()
                ? broken.getFirst()
                : AnomalyNames.adding(broken.getFirst(), anomalies));
  }

  /** The index of the entry that completes a violation. A doubt comes after all violations. */
  private static long shownAt(Guarantee result) {
    return result.verdict() == Verdict.INVALID
        ? result.evidence().stream().mapToLong(Entry::index).max().orElse(0)
        : Long.MAX_VALUE;
  }

  /** The restarts of a cluster that Assay did not start are invisible, and so is a loss of data. */
  private static List<Rule> rules(ClaimedInvariants claims, boolean ours) {
    List<Rule> rules = new ArrayList<>();
    if (claims.oneLeader()) {
      rules.add(new OneLeaderAtATime());
    }
    if (!claims.oneLeaderPer().isEmpty()) {
      rules.add(new OneLeader(claims));
    }
    claims.sameAt().forEach((position, digest) -> rules.add(new SameAt(position, digest)));
    if (ours) {
      claims.acrossRestarts().forEach(name -> rules.add(new Monotonic(name, true)));
      claims.monotonic().forEach(name -> rules.add(new Monotonic(name, false)));
      if (!claims.catchesUp().isEmpty()) {
        rules.add(new CatchesUp(claims.catchesUp()));
      }
    }
    return rules;
  }

  /** Passes restarts on. {@code erasing} has the numbers of the erasing faults that are active. */
  private static void follow(
      Entry entry, Set<String> nodes, Set<Object> erasing, List<Rule> rules) {
    Map<?, ?> fields = Events.fields(entry);
    if (erases(entry)) {
      Object fault = String.valueOf(fields.get(FaultFields.FAULT));
      if (FaultFields.BEGIN.equals(fields.get(FaultFields.PHASE))) {
        erasing.add(fault);
      } else if (Boolean.TRUE.equals(fields.get(FaultFields.PROVEN))
          || Boolean.FALSE.equals(fields.get(FaultFields.APPLIED))) {
        erasing.remove(fault);
      }
    } else if (entry.f().equals(Events.DIED) || entry.f().equals(Events.STARTED)) {
      rules.forEach(rule -> rule.restarted(entry.actor().toString(), !erasing.isEmpty()));
    } else if (entry.f().equals(Events.CRASH)) {
      boolean damaged = ERASING.contains(String.valueOf(fields.get("kind")));
      nodes.forEach(node -> rules.forEach(rule -> rule.restarted(node, damaged)));
    }
  }

  private static Guarantee summary(
      List<Rule> rules, long states, List<Entry> history, UnreadValues unread) {
    boolean builtIn = ClaimedInvariants.in(history).builtIn();
    Optional<String> problem = rules.stream().flatMap(rule -> unread.of(rule).stream()).findFirst();
    if (problem.isPresent() && !builtIn) {
      return Guarantee.unknown(
          ClaimedInvariants.NAME,
          problem.get() + " See docs/reference/invariants.md for the values' form.");
    }
    List<String> missing =
        rules.stream().filter(rule -> rule.readable == 0).map(Rule::needs).distinct().toList();
    if (!missing.isEmpty() && !builtIn) {
      return Guarantee.unknown(
          ClaimedInvariants.NAME,
          "No serving node reported %s; see docs/reference/invariants.md for the sources."
                  .formatted(String.join(", or ", missing))
              + unread.lastAnswer());
    }
    List<String> untested =
        rules.stream().filter(rule -> rule.compared == 0).map(Rule::claim).toList();
    long roles = Events.of(history, Events.ROLE).count();
    String held =
        String.format(
            Locale.ROOT, "The claimed invariants hold in %,d reported states.", states + roles);
    String others = Guarantee.NOT_TESTED + String.join("; ", untested) + ".";
    String reason =
        (untested.isEmpty() ? held : untested.size() == rules.size() ? others : held + " " + others)
            + (Math.max(states, roles) < NodeState.MOST_EVENTS
                ? ""
                : " Later states were not recorded.")
            + CatchesUp.remark(history).map(remark -> " " + remark).orElse("");
    Map<String, Object> compared = new TreeMap<>();
    rules.forEach(rule -> compared.put(rule.claim(), rule.compared));
    return Guarantee.valid(
            ClaimedInvariants.NAME, reason, Map.of("states", states + roles, "compared", compared))
        .untestedIf(!untested.isEmpty() && untested.size() == rules.size());
  }
}
