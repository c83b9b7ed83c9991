package dev.assay.report.history;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import dev.assay.checker.history.Overrun;
import dev.assay.checker.history.Voters;
import dev.assay.checker.invariant.NodeState;
import dev.assay.checker.invariant.RoleAnswer;
import dev.assay.checker.lease.LockStates;
import dev.assay.checker.run.StretchPace;
import dev.assay.report.text.Wording;

/** Describes a history's event, without its time and its actor. */
public final class EventWords {
  private EventWords() {}

  public static boolean unprovoked(Entry event) {
    return event.f().equals("died") && Boolean.FALSE.equals(FaultEpisode.field(event, "provoked"));
  }

  public static String of(Entry event) {
    String detail = Wording.value(FaultEpisode.field(event, "detail"));
    String after = detail.isEmpty() ? "" : ": " + detail;
    return switch (event.f()) {
      case "leader" -> "observed as leader" + epoch(event);
      case "died" -> (unprovoked(event) ? "died unexpectedly" : "died") + after;
      case Events.STATE -> NodeState.of(event).words();
      case Events.ROLE -> RoleAnswer.of(event).words();
      case LockStates.CLIENT_ENDED -> Wording.endedClient(event);
      case "started" -> "started" + after;
      case Overrun.EVENT, Events.REPLAY_DIFFERS -> detail;
      case Events.NOT_STARTED -> "the cluster did not start" + after;
      case Events.VOTERS -> "the voters are " + String.join(", ", Voters.after(event));
      case "healed" -> "all faults healed";
      case "serving" -> "serving again" + lasting(event, " after ");
      case Events.NOT_SERVING ->
          "still not serving at the recovery deadline: " + Wording.value(event.value());
      case "phase" -> "phase “" + Wording.value(event.value()) + "” begins";
      case "late" -> "the harness stalled" + lasting(event, " for ");
      case Events.PROBE_ERRORS -> "errors of the recovery probes: " + Wording.value(event.value());
      case Events.PACE -> StretchPace.of(event).text();
      case Events.STALL ->
          Boolean.TRUE.equals(event.value())
              ? "Assay waits for the majority to serve"
              : "the wait for the majority ends";
      case "end" -> "run ends";
      case "interrupted" -> "run interrupted";
      default -> event.f() + " " + Wording.value(event.value());
    };
  }

  private static String epoch(Entry event) {
    String epoch = Events.epoch(event);
    return epoch.isEmpty() ? "" : " in epoch " + Wording.shortened(epoch, 40);
  }

  private static String lasting(Entry event, String before) {
    return FaultEpisode.field(event, "millis") instanceof Number millis
        ? before + Wording.lasting(millis.longValue() * 1_000_000)
        : "";
  }
}
