package dev.assay.checker.run;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.history.Voters;
import dev.assay.checker.verdict.Explanation;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.history.fault.DeadConnection;
import dev.assay.history.fault.FaultKind;
import dev.assay.history.fault.Parameters;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks {@code progress} under a {@code dead-connection}. The claimed failover time does not
 * apply, since the server learns of the fault only through timeouts of its own. It is a violation
 * if the healthy nodes, or one of them, answer nothing for the last {@link
 * DeadConnection#patienceNanos} of a period in which other faults at most kept a minority out.
 */
final class DeadConnectionProgress {
  private static final long MILLI = 1_000_000;

  private final List<Entry> history;
  private final List<RecordedFault> faults;
  private final AnsweredOperations answers;
  private final Map<?, ?> run;
  private final long patienceNanos;

  /** A period without any step of a fault, in which these nodes had only the dead connection. */
  private record Period(RecordedFault dead, Entry from, Entry to, List<String> healthy) {}

  private DeadConnectionProgress(List<Entry> history, List<RecordedFault> faults) {
    this.history = history;
    this.faults = faults;
    this.answers = AnsweredOperations.of(history);
    this.run = Events.run(history);
    long recoveryMillis =
        Events.of(history, Events.HEALED)
            .mapToLong(
                it -> Events.fields(it).get(Parameters.DEADLINE_MILLIS) instanceof Long ms ? ms : 0)
            .max()
            .orElse(0);
    this.patienceNanos =
        DeadConnection.patienceNanos(TimeUnit.MILLISECONDS.toNanos(recoveryMillis));
  }

  /** The first stall, which a gap of the emulation may excuse; empty if there is none. */
  static Optional<Guarantee> stall(List<Entry> history) {
    List<RecordedFault> faults = RecordedFault.all(history);
    List<RecordedFault> dead = faults.stream().filter(DeadConnectionProgress::counts).toList();
    if (dead.isEmpty()) {
      return Optional.empty();
    }
    var check = new DeadConnectionProgress(history, faults);
    return dead.stream()
        .flatMap(check::periods)
        .flatMap(it -> check.stall(it).stream())
        .findFirst();
  }

  /** Behind the proxy, a server that relies on its kernel's timeouts could not notice. */
  private static boolean counts(RecordedFault fault) {
    return fault.is(kind -> kind == FaultKind.DEAD_CONNECTION)
        && fault.proven != null
        && fault.ending != null
        && !Boolean.TRUE.equals(Events.fields(fault.proven).get(DeadConnection.ACKNOWLEDGED));
  }

  private Stream<Period> periods(RecordedFault dead) {
    long first = Objects.requireNonNull(dead.proven).index();
    long last = Objects.requireNonNull(dead.ending).index();
    return Events.besideOperations(history)
        .filter(it -> it.index() >= first && it.index() <= last)
        .filter(it -> it.actor() instanceof Actor.Nemesis && it.type() != EntryType.EVENT)
        .gather(Gatherers.windowSliding(2))
        .filter(ends -> ends.getLast().time() - ends.getFirst().time() >= patienceNanos)
        .map(ends ->
            new Period(
                dead,
                ends.getFirst(),
                ends.getLast(),
                healthy(dead, ends.getFirst(), ends.getLast())));
  }

  /** The majority that the other faults have left alone; empty if there is any doubt. */
  private List<String> healthy(RecordedFault dead, Entry from, Entry to) {
    List<RecordedFault> others =
        faults.stream()
            .filter(it -> !it.equals(dead) && !it.isNothing() && it.asked.index() <= from.index())
            .filter(it -> !it.isOver() || it.activeBetween(from, to.time()))
            .toList();
    List<String> voters = Voters.at(history, from.time());
    List<String> rest = new ArrayList<>(voters);
    others.forEach(other -> rest.removeAll(other.nodes));
    Set<String> needed = new HashSet<>(dead.otherNodes);
    needed.addAll(rest);
    boolean failsOver = run.get(Events.FAILOVER) instanceof Long millis && millis > 0;
    boolean sure =
        2 * rest.size() > voters.size()
            && !Voters.change(history, from.time(), to.time())
            && (others.isEmpty() || failsOver)
            && others.stream().allMatch(other -> onlyRemoves(other, rest, to))
            && !MajorityWindows.anyDown(history, needed, from, to.time());
    return sure ? rest : List.of();
  }

  private static boolean onlyRemoves(RecordedFault fault, List<String> rest, Entry until) {
    var moment = new MajorityWindows.FaultMoment(fault, true);
    moment.stage = MajorityWindows.FaultMoment.Stage.ACTIVE;
    return (fault.ending == null || fault.ending.index() >= until.index())
        && !moment.harms(rest)
        && fault.nodes.stream().allMatch(node -> moment.keepsOut(node, rest));
  }

  private Optional<Guarantee> stall(Period period) {
    // A leader that cannot commit may still answer reads.
    List<OperationRecord> all =
        lastAsked(period, period.healthy).stream().filter(it -> !it.f().equals("read")).toList();
    if (isSilent(all, period)) {
      return Optional.of(stuck(period, period.healthy, all));
    }
    return period.healthy.stream()
        .filter(node -> isSilent(lastAsked(period, List.of(node)), period))
        .filter(_ -> everyNodeServesAfter(period.to))
        .findFirst()
        .map(node -> stuck(period, List.of(node), lastAsked(period, List.of(node))));
  }

  private List<OperationRecord> lastAsked(Period period, List<String> nodes) {
    return answers.asked(nodes, period.to.time()).stream()
        .filter(it -> it.invoke().time() >= period.to.time() - patienceNanos)
        .toList();
  }

  /** Whether clients asked early and late in the time, and got no answer before its end. */
  private boolean isSilent(List<OperationRecord> asked, Period period) {
    long end = period.to.time();
    return !asked.isEmpty()
        && asked.getFirst().invoke().time() < end - patienceNanos * 9 / 10
        && asked.getLast().invoke().time() > end - patienceNanos / 10
        && asked.stream().noneMatch(it -> answers.isAnswered(it) && it.lastEntry().time() <= end);
  }

  /** Otherwise, the node may be a follower of a system in which only the leader serves. */
  private boolean everyNodeServesAfter(Entry entry) {
    return !run.containsKey(Events.FOLLOWS_LEADER)
        && Voters.at(history, entry.time()).stream()
            .allMatch(node -> answers.first(node, entry).isPresent());
  }

  private Guarantee stuck(Period period, List<String> silent, List<OperationRecord> asked) {
    Entry proven = Objects.requireNonNull(period.dead.proven);
    Entry ended = period.dead.ended;
    String between = and(Events.texts(Events.fields(proven), DeadConnection.BETWEEN));
    List<String> open =
        ended == null ? List.of() : Events.texts(Events.fields(ended), DeadConnection.OPEN_AT);
    long from = period.to.time() - patienceNanos;
    Guarantee stall =
        Explanation.of(
                "The clients of %s got no answer to any of %d %s in %d s, although a majority"
                    + " was up and new connections worked",
                and(silent),
                asked.size(),
                asked.stream().anyMatch(it -> it.f().equals("read")) ? "operations" : "updates",
                patienceNanos / MILLI / 1_000)
            .then(
                "From %s on, one connection between %s delivered nothing, as after a firewall has"
                    + " dropped its state.",
                proven.moment(), between)
            .then("%s", closing(period.dead.ended, open))
            .then(
                "From %s on, no other fault affected %s.",
                period.from.moment(), and(period.healthy))
            .then(
                "However, from %s on, %s answered none of %d operations.",
                Entry.moment(from), and(silent), asked.size())
            .thenIf(
                !open.isEmpty(),
                "Without a shorter timeout of the server's own, Linux gives such a connection up"
                    + " after about 15 minutes, and only if it has data to send.")
            .showing(proven)
            .showing(asked.getFirst(), asked.getLast())
            .invalid(ProgressChecker.NAME, "no-progress")
            .followedBy(ErrorCounts.of(asked).sentences("operation"));
    return new GapExcuses(history).stall(stall, from, period.to.time());
  }

  /** A server that has replaced the connection is probably stuck for another reason. */
  private static String closing(@Nullable Entry ended, List<String> open) {
    if (!open.isEmpty()) {
      return "The dead connection was never closed by " + and(open) + ".";
    }
    return ended != null && Events.fields(ended).containsKey(DeadConnection.OPEN_AT)
        ? "Both nodes closed the dead connection, so it need not be the cause."
        : "The dead connection need not be the cause.";
  }

  private static String and(List<String> nodes) {
    return String.join(" and ", nodes);
  }
}
