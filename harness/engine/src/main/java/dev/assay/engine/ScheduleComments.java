package dev.assay.engine;

import dev.assay.checker.verdict.Words;
import dev.assay.core.fault.PlannedFault;
import dev.assay.core.plan.ClientRole;
import dev.assay.core.plan.Cue;
import dev.assay.core.plan.PlanCodec;
import dev.assay.history.fault.ActionNames;
import dev.assay.history.fault.FaultKind;
import dev.assay.history.fault.Parameters;
import dev.assay.history.fault.QualifiedName;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Explains each step of a schedule in a comment, for a reader who knows only the server. */
public final class ScheduleComments {
  private static final int WIDTH = 100;
  private static final long MILLI = 1_000_000;

  private final List<PlannedFault> steps;

  private ScheduleComments(List<PlannedFault> steps) {
    this.steps = steps;
  }

  /** The same schedule with the comments. It must be well-formed. */
  public static String added(String schedule) {
    var comments =
        new ScheduleComments(
            schedule
                .lines()
                .filter(ScheduleComments::isStep)
                .map(FaultLine::parse)
                .map(ClientSteps::normalized)
                .toList());
    StringBuilder text = new StringBuilder();
    int at = 0;
    for (String line : schedule.lines().toList()) {
      if (isStep(line)) {
        // The waits can be many, so the fault comes first.
        String waits = waits(comments.steps.get(at), Cue.AWAIT);
        text.append('\n').append(wrapped(comments.of(at++)));
        text.append(waits.isEmpty() ? "" : wrapped("Before this step: " + waits + "."));
      }
      text.append(line).append('\n');
    }
    return text.toString();
  }

  /** Whether a line of a schedule that Assay has written is a step. */
  public static boolean isStep(String line) {
    return !line.isBlank() && !line.matches("#.*|\\w+=.*");
  }

  private static String wrapped(String comment) {
    StringBuilder text = new StringBuilder();
    StringBuilder line = new StringBuilder("#");
    for (String word : comment.split("\\s+", -1)) {
      if (line.length() + word.length() >= WIDTH) {
        text.append(line).append('\n');
        line.setLength(1);
      }
      line.append(' ').append(word);
    }
    return text.append(line).append('\n').toString();
  }

  private String of(int at) {
    PlannedFault step = steps.get(at);
    List<String> sentences = new ArrayList<>();
    sentences.add(start(step) + fault(step) + diskCall(step));
    if (!step.texts("serve").isEmpty()) {
      sentences.add("wait for service from " + nodes(step, "serve"));
    }
    if (!ActionNames.isAction(QualifiedName.parse(step.kind()).word())) {
      sentences.add(end(step));
    }
    if (!step.texts("rejoin").isEmpty()) {
      sentences.add("then wait for service from " + nodes(step, "rejoin"));
    }
    return "Step %d: %s"
        .formatted(at + 1, String.join(" ", sentences.stream().map(Words::sentence).toList()));
  }

  /** A stretch's times give only the order of its steps. */
  private static long stretch(PlannedFault step) {
    return step.figure(Parameters.STRETCH, 0);
  }

  private static String start(PlannedFault step) {
    String time = stretch(step) > 0 ? "" : "at %d ms, ".formatted(step.atNanos() / MILLI);
    String signal = String.join("", step.texts("when"));
    return signal.isEmpty()
        ? time
        : time
            + signal
                .replaceFirst("^role:(.*)", "as soon as the node becomes $1, ")
                .replaceFirst("^log:(.*)", "as soon as the node logs \"$1\", ");
  }

  private static String fault(PlannedFault step) {
    String kind = QualifiedName.parse(step.kind()).word();
    String nodes = nodes(step, PlanCodec.ROLES);
    if (ActionNames.isAction(QualifiedName.parse(step.kind()).word())) {
      return "run the maintenance action %s%s"
          .formatted(ActionNames.name(kind), nodes.isEmpty() ? "" : " on " + nodes);
    }
    FaultKind known = FaultKind.named(kind);
    String general = known.injection(nodes);
    general = Character.toLowerCase(general.charAt(0)) + general.substring(1);
    if (known.hitsClient()) {
      return general + "; choose " + ClientRole.of(step).text();
    }
    String text = nodes.isEmpty() ? general : on(known, step, nodes, general);
    return step.has("hold") ? text + ", and hold the messages back" : text;
  }

  private static String on(FaultKind kind, PlannedFault step, String nodes, String general) {
    String peers = nodes(step, PlanCodec.PEERS);
    String others = peers.isEmpty() ? "the other nodes" : peers;
    return switch (kind) {
      case PARTITION, PARTITION_ONE -> "cut %s off from %s".formatted(nodes, others);
      case PARTITION_ONEWAY ->
          "cut the links from %s to %s"
              .formatted(
                  step.has("inbound") ? others : nodes, step.has("inbound") ? nodes : others);
      case PARTITION_BRIDGE -> "split the cluster into halves that only " + nodes + " connects";
      case POWER_LOSS -> "cut the power of " + nodes + ", which may lose unsynced writes";
      case DISK_SLOW ->
          step.texts("at").isEmpty() ? "slow down the fsyncs of " + nodes : "block " + nodes;
      case DISK_ERROR -> "make the disk of " + nodes + " fail";
      case DEAD_CONNECTION ->
          "silently drop the packets of one connection between %s and %s".formatted(nodes, others);
      default -> general;
    };
  }

  private static String diskCall(PlannedFault step) {
    String call = String.join("", step.texts("at"));
    return call.isEmpty() ? "" : " at its next " + call.replaceFirst(":", " of the file ");
  }

  private String end(PlannedFault step) {
    FaultKind kind = FaultKind.named(QualifiedName.parse(step.kind()).word());
    String verb =
        kind.has(FaultKind.Trait.RESTARTS) || kind == FaultKind.CLIENT_KILL
            ? "restart"
            : kind.action().endsWith("pause") ? "resume" : "end this fault";
    if (stretch(step) == 0) {
      return "%s after %d ms".formatted(verb, step.durationNanos() / MILLI);
    }
    int last = -1;
    for (int at = 0; at < steps.size(); at++) {
      PlannedFault other = steps.get(at);
      if (stretch(other) == stretch(step)
          && other.atNanos() > step.atNanos()
          && other.atNanos() < step.atNanos() + step.durationNanos()) {
        last = at;
      }
    }
    String waits = waits(step, Cue.UNTIL);
    return (last < 0 ? "then " : "after the start of step %d, ".formatted(last + 1))
        + (waits.isEmpty() ? verb : waits + ", and " + verb);
  }

  private static String nodes(PlannedFault step, String parameter) {
    return step.texts(parameter).isEmpty()
        ? ""
        : Words.list(step.texts(parameter).stream().map(ScheduleComments::node).toList());
  }

  private static String node(String text) {
    QualifiedName role = QualifiedName.parse(text);
    String node =
        switch (role.word()) {
          case "leader" -> "the leader";
          case "all" -> "all nodes";
          case "voter" -> "the node that the faults have affected least";
          case "member" -> "the node that was last removed or added";
          case "actor" -> "the node that made the awaited call";
          case "peer" -> "the receiver of the awaited message";
          case "other" -> "a node that had no part in the awaited call";
          default -> role.word().startsWith("f") ? "the follower " + role.word() : role.word();
        };
    return role.group().isEmpty() ? node : node + " of " + role.group();
  }

  private static String waits(PlannedFault step, String parameter) {
    return String.join(", ", step.texts(parameter).stream().map(ScheduleComments::cue).toList());
  }

  private static String cue(String text) {
    String[] parts = text.split(":", 2);
    String n = parts[parts.length - 1];
    String s = n.equals("1") ? "" : "s";
    return switch (Cue.Kind.valueOf(parts[0].toUpperCase(Locale.ROOT))) {
      case LEADER -> "wait for a leader";
      case CAMPAIGN -> "wait until the followers begin an election";
      case MESSAGES -> "wait for " + n + " message" + s + " between nodes";
      case TIME -> "wait for " + n + " % of the time that an election takes";
      case WRITES -> "wait for " + n + " acknowledged write" + s;
      case RESENT -> "wait until the leader has to send a write again";
      case TAIL -> "send " + n + " write" + s + " to the leader without waiting";
      case READS -> "read from the leader";
      case CHECK -> "read from all reachable nodes";
      case SETTLE -> "wait until all nodes serve";
      case IDLE -> "stop the clients' requests";
      case READONLY -> "let the clients only read";
      case USUAL -> "let the clients read and write";
      case BURST -> "start a burst of writes";
      case KEYS -> n.equals("0") ? "use a single key" : "use " + n + " new key" + s + " per leader";
      case LAG -> "slow all messages down";
      case SWEEP -> "read all recent keys from the leader";
      case WATCH -> until(n, "message or disk call");
      case DISK -> until(n, "sync, rename or delete");
      case RENAME -> until(n, "rename or delete");
      case EVENT -> "wait briefly for that call";
      case HIT -> "skip the fault unless that call comes";
      case BALLAST -> "load a ballast of " + n + " write" + s;
      case QUIET -> "send nothing for " + n + " s";
      case COMPACTION -> "write until a node replaces a file";
      case ACTED -> "wait until the maintenance actions have ended";
      case RECONNECT -> "wait until the cluster serves again";
      case PATIENT -> "give the open writes their whole timeout";
      case ANSWERS -> "wait until the open writes have completed";
      case CHANGED -> "wait for the change of members";
    };
  }

  private static String until(String number, String calls) {
    return number.equals("" + Cue.NEVER)
        ? "record each " + calls + " of the nodes"
        : "watch for the nodes' %s number %s, which cuts the next waits short"
            .formatted(calls, number);
  }
}
