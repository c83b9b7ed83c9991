package dev.assay.search.protocol;

import dev.assay.core.fault.Traffic;
import dev.assay.core.plan.ClientRole;
import dev.assay.core.plan.Cue;
import dev.assay.core.plan.Fault;
import dev.assay.core.plan.FaultTarget;
import dev.assay.core.plan.Role;
import dev.assay.core.plan.Step;
import dev.assay.engine.FaultSchedule;
import dev.assay.engine.system.Descriptions;
import dev.assay.history.fault.ActionNames;
import dev.assay.history.fault.FaultKind;
import dev.assay.history.fault.QualifiedName;
import dev.assay.nemesis.ClientFaultDraws;
import dev.assay.nemesis.Walks;
import dev.assay.search.trial.Target;
import dev.assay.search.trial.Trial;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * Draws a disturbance of leases for the clients and one group of nodes, and appends it to a trial
 * as timed steps. Unlike a stretch, it leaves the times of the operations to the clients.
 *
 * @param group empty for the main group
 * @param allowed the kinds of fault of all groups
 */
record DisturbedGroup(Target target, String group, List<String> allowed) {
  /** The time in which a node without a disk must have copied the others' data. */
  private static final long REFILL_MILLIS = 3_000;

  Trial disturb(Trial before, ClientFaultDraws clients, RandomGenerator random) {
    List<String> kinds =
        allowed.stream()
            .map(QualifiedName::parse)
            .filter(it -> it.group().equals(group) || FaultKind.named(it.word()).hitsClient())
            .map(QualifiedName::word)
            .toList();
    List<String> roles = roles(random);
    var walks = new Walks(kinds, new Walks.Server(roles.size(), false, false), false);
    Map<Integer, Fault> begun = new HashMap<>();
    Trial trial = before;
    for (Step step : walks.ofLease(clients, target.keepsData(), random).steps()) {
      long millis = clients.leaseMillis() * percentOfLease(step) / 100;
      trial = millis > 0 && trial.nextId() > before.nextId() ? trial.work(millis) : trial;
      if (step instanceof Step.Begin begin) {
        trial = begin(trial, begin.fault(), roles, random);
        begun.put(step.id(), trial.faults().getLast());
      } else if (!ActionNames.isAction(
          QualifiedName.parse(Objects.requireNonNull(begun.get(step.id())).kind()).word())) {
        trial = end(trial, Objects.requireNonNull(begun.get(step.id())));
      }
    }
    return trial;
  }

  /** The group's nodes by rank. Only the main group's first leader is known. */
  private List<String> roles(RandomGenerator random) {
    if (group.isEmpty() && target.namesLeader()) {
      return target.roles(false);
    }
    int size = Descriptions.nodeGroups(target.place()).nodes(group).size();
    List<String> names = new ArrayList<>();
    IntStream.rangeClosed(1, size).forEach(number -> names.add(qualified("n" + number)));
    Collections.rotate(names, random.nextInt(size));
    return names;
  }

  private String qualified(String word) {
    return new QualifiedName(group, word).toString();
  }

  private static int percentOfLease(Step step) {
    return step.conditions().stream()
        .mapToInt(it -> it instanceof Cue cue && cue.kind() == Cue.Kind.TIME ? cue.number() : 0)
        .sum();
  }

  private Trial begin(Trial trial, Fault fault, List<String> byRank, RandomGenerator random) {
    FaultKind kind = fault.definition();
    Map<String, Object> parameters = new TreeMap<>(FaultSchedule.figures(kind, random));
    parameters.putAll(fault.parameters());
    parameters.remove(Traffic.HOLD);
    if (fault.target() instanceof FaultTarget.OfClients(ClientRole role, boolean _)) {
      return trial.begin(kind, List.of(role.word()), parameters);
    }
    List<String> roles =
        fault.target() instanceof FaultTarget.Current current
                && !kind.hitsLeader()
                && kind != FaultKind.KILL_ALL
            ? current.roles().stream().map(role -> byRank.get(rank(role) % byRank.size())).toList()
            : List.of();
    return trial.begin(qualified(fault.kind()), roles, parameters);
  }

  private static int rank(Role role) {
    return role.equals(Role.LEADER) ? 0 : Integer.parseInt(role.name().substring(1));
  }

  /** A restart that may lose data is complete before the next fault comes. */
  private Trial end(Trial trial, Fault fault) {
    FaultKind kind = fault.definition();
    Trial ended = trial.end(fault.id());
    boolean loses =
        kind == FaultKind.POWER_LOSS || (!target.keepsData() && kind.has(FaultKind.Trait.RESTARTS));
    if (kind == FaultKind.MEMBERSHIP || loses) {
      ended = ended.untilServing(Trial.roles(fault));
    }
    return loses && !target.keepsData() ? ended.work(REFILL_MILLIS) : ended;
  }
}
