package dev.assay.engine;

import dev.assay.checker.KnownNames;
import dev.assay.cluster.fault.MembershipFaults;
import dev.assay.core.fault.FaultAction;
import dev.assay.core.fault.PlannedFault;
import dev.assay.core.plan.NodeSignal;
import dev.assay.core.plan.PlanCodec;
import dev.assay.core.plan.Serving;
import dev.assay.core.spi.NodeGroups;
import dev.assay.history.fault.FaultKind;
import dev.assay.history.fault.Parameters;
import dev.assay.history.fault.QualifiedName;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Finds the mistakes in one line of a schedule that do not keep it from running. Released versions
 * accept them, so they must stay notices.
 */
final class ScheduleNotices {
  /** The parameters that {@code waitMillis} bounds in any kind of fault. */
  private static final List<String> WAITS =
      List.of(FaultAction.AT, NodeSignal.NAME, Serving.SERVE, Serving.REJOIN);

  /** A system may report further roles, so only a near miss of these is a mistake. */
  private static final List<String> MODES =
      List.of("leader leading follower following learner observer candidate looking".split(" "));

  private final PlannedFault step;
  private final FaultKind kind;
  private final List<String> notices = new ArrayList<>();

  private ScheduleNotices(PlannedFault step) {
    this.step = step;
    this.kind = FaultKind.named(step.kind());
  }

  /** Those of a fault's line, which is valid and has no comment. */
  static List<String> ofFault(String line, NodeGroups groups) {
    ScheduleNotices found = new ScheduleNotices(ClientSteps.normalized(FaultLine.parse(line)));
    repeats(Stream.of(line.split("\\s+")).skip(3).map(it -> it.split("=", 2)[0]).toList())
        .forEach(name -> found.notices.add(name + "= is given twice"));
    found.misplaced();
    found.contradictory();
    found.roles();
    found.ignoredRoles(groups);
    return found.notices;
  }

  /** Those of a key whose value lists names, of which only the {@code known} ones take effect. */
  static List<String> ofNames(String key, String value, String what, Collection<String> known) {
    List<String> names = Stream.of(value.split(",")).map(it -> it.split(":", 2)[0]).toList();
    List<String> notices = new ArrayList<>();
    repeats(names).forEach(name -> notices.add("%s= names %s twice".formatted(key, name)));
    String all = known.isEmpty() ? "there is none" : "there are: " + String.join(", ", known);
    for (String name : new TreeSet<>(names)) {
      if (!known.contains(name)) {
        notices.add(
            "%s is ignored, because it is no %s%s; %s"
                .formatted(name, what, KnownNames.guess(name, known), all));
      }
    }
    return notices;
  }

  private static List<String> repeats(List<String> words) {
    Set<String> seen = new HashSet<>();
    return words.stream().filter(word -> !seen.add(word)).distinct().toList();
  }

  private boolean given(String name) {
    return step.parameters().containsKey(name);
  }

  private void note(boolean wrong, String notice) {
    if (wrong) {
      notices.add(notice);
    }
  }

  private void misplaced() {
    boolean waits = WAITS.stream().anyMatch(this::given);
    for (String name : step.parameters().keySet()) {
      boolean timeout = name.equals(FaultAction.WAIT_MILLIS);
      String owners = timeout ? "at=, when=, serve=, rejoin= and the faults " : "";
      ParameterUses.otherReaders(name, kind)
          .filter(_ -> !(timeout && waits))
          .map(
              kinds -> "%s= belongs to %s%s, not to %s".formatted(name, owners, kinds, step.kind()))
          .ifPresent(notices::add);
    }
    note(
        kind == FaultKind.POWER_LOSS
            && step.has(FaultAction.SUDDEN)
            && given(FaultAction.WAIT_MILLIS)
            && !waits,
        "waitMillis= has no effect, because sudden=true waits for nothing");
  }

  private void contradictory() {
    note(
        kind == FaultKind.MEMBERSHIP
            && step.has(FaultAction.LINGER)
            && step.has(MembershipFaults.KEEP),
        "linger=true deletes the node's data, but keep=true keeps it; keep=true applies");
    note(
        kind == FaultKind.POWER_LOSS
            && step.has(FaultAction.SUDDEN)
            && !step.has(FaultAction.ZEROS)
            && Boolean.FALSE.equals(step.parameters().get(FaultAction.LOSE_ALL)),
        "loseAll=false has no effect, because sudden=true discards all unsynced data");
    // A schedule that was saved from a run has the defaults of all parameters.
    Map<String, Object> defaults = FaultSchedule.figures(kind, new SplittableRandom(0));
    defaults.forEach((name, usual) ->
        note(
            given(FaultAction.AT) && given(name) && !usual.equals(step.parameters().get(name)),
            name + "= has no effect, because at= decides what happens to which call"));
    for (String signal : step.texts(NodeSignal.NAME)) {
      String mode = signal.startsWith("role:") ? signal.substring("role:".length()) : "leader";
      String guess = MODES.contains(mode) ? "" : KnownNames.guess(mode, MODES);
      note(!guess.isEmpty(), "when= waits for the unknown role " + mode + guess);
    }
  }

  private void roles() {
    for (String name : List.of(PlanCodec.ROLES, PlanCodec.PEERS, Serving.SERVE, Serving.REJOIN)) {
      List<String> roles = step.texts(name);
      repeats(roles).forEach(role -> notices.add("%s= names %s twice".formatted(name, role)));
      note(
          roles.contains("all")
              && roles.stream().filter(QualifiedName::isUnqualified).distinct().count() > 1,
          name + "= names other nodes beside all");
    }
    List<String> hit = step.texts(PlanCodec.ROLES);
    note(
        kind != FaultKind.MEMBERSHIP && !Collections.disjoint(hit, step.texts(PlanCodec.PEERS)),
        "peers= is the other side of the fault, but names a node of roles=");
    note(
        kind.effect() == FaultKind.Effect.STOPS
            && !Collections.disjoint(hit, step.texts(Serving.SERVE)),
        "serve= waits for a node that this fault stops; use rejoin= to wait after the heal");
  }

  /** Some kinds choose their nodes themselves. A stretch needs roles all the same. */
  private void ignoredRoles(NodeGroups groups) {
    List<String> roles = step.texts(PlanCodec.ROLES);
    if (roles.isEmpty()) {
      return;
    }
    List<String> words = roles.stream().map(it -> QualifiedName.parse(it).word()).toList();
    boolean stretch = given(Parameters.STRETCH);
    int nodes = groups.nodes(QualifiedName.parse(roles.getFirst()).group()).size();
    note(
        kind.hitsLeader()
            && !stretch
            && !given(NodeSignal.NAME)
            && !words.equals(List.of("leader")),
        step.kind() + " hits the node that leads at the time, whatever roles= names");
    note(
        kind == FaultKind.KILL_ALL
            && !stretch
            && !given(NodeSignal.NAME)
            && !words.contains("all")
            && words.size() < nodes,
        step.kind() + " hits all nodes, whatever roles= names");
    note(
        kind == FaultKind.ACTION && roles.size() > 1,
        "an action runs on one node, so only the first of roles= counts");
  }
}
