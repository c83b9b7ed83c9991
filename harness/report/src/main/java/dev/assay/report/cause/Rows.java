package dev.assay.report.cause;

import dev.assay.checker.assertion.Assertion;
import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.checker.history.Overrun;
import dev.assay.checker.invariant.NodeState;
import dev.assay.checker.invariant.RoleAnswer;
import dev.assay.checker.lease.LockStates;
import dev.assay.core.run.TracedEvent;
import dev.assay.report.cause.Row.Kind;
import dev.assay.report.history.FaultEpisode;
import dev.assay.report.history.NodeMessage;
import dev.assay.report.history.Operation;
import dev.assay.report.history.RunHistory;
import dev.assay.report.text.Names;
import dev.assay.report.text.Wording;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Collects the diagram's rows from a run's files. */
final class Rows {
  /** A delivery gets a row of its own after this long, which exceeds the lag of stretches. */
  private static final long LATE_NANOS = 60_000_000;

  private static final int LONGEST_LINE = 600;

  private final List<Row> rows = new ArrayList<>();
  private final Set<Long> flagged;
  private final Set<String> keys;
  private final Names names;

  Rows(List<Entry> evidence, Names names) {
    this.names = names;
    flagged = evidence.stream().map(Entry::index).collect(Collectors.toSet());
    keys = evidence.stream().map(Entry::key).filter(Objects::nonNull).collect(Collectors.toSet());
  }

  /** In the order of time. Rows of one instant keep the order in which they were added. */
  List<Row> sorted() {
    return rows.stream().sorted(Comparator.comparingLong(Row::time)).toList();
  }

  boolean isEvidence(Operation operation) {
    return operation.hasLine(flagged::contains);
  }

  void add(Operation operation) {
    Entry asked = operation.invocation();
    boolean related = keys.isEmpty() || asked.key() == null || keys.contains(asked.key());
    int flags = isEvidence(operation) ? Row.EVIDENCE : related ? 0 : Row.UNRELATED;
    String node = Objects.toString(operation.node(), Objects.toString(asked.node(), ""));
    String client = "" + names.client(operation.process());
    String text = Wording.asked(asked);
    rows.add(new Row(asked.time(), Kind.REQUEST, node, client, text, "", 0, List.of(), flags));
    Entry end = operation.completion();
    if (end != null) {
      String outcome = end.type() == EntryType.INFO ? "unknown" : end.type().word();
      String answer = (text + ": " + outcome + " " + operation.answer()).strip();
      rows.add(
          new Row(
              end.time(),
              Kind.RESPONSE,
              node,
              client,
              answer,
              "",
              0,
              List.of(asked.time()),
              flags));
    }
  }

  void addFaultsAndEvents(RunHistory history) {
    for (FaultEpisode fault : history.faults()) {
      String text = (fault.label() + " " + fault.targets()).strip();
      String proof = fault.proven() ? fault.proof() : "not proven";
      rows.add(Row.of(fault.begin().start(), Kind.FAULT, "", text + ": " + proof, 0).asStep(text));
      Operation end = fault.end();
      if (end != null) {
        rows.add(Row.of(end.start(), Kind.FAULT, "", "heal " + text, 0).asStep("heal " + text));
      }
    }
    for (Entry event : history.events()) {
      String node = event.actor() instanceof Actor.Node(String name) ? name : "";
      int flags = flagged.contains(event.index()) ? Row.EVIDENCE : 0;
      String text = Events.isNodeAnswer(event) && flags == 0 ? "" : words(event);
      if (!text.isEmpty()) {
        rows.add(
            Row.of(event.time(), Kind.NODE, node, text, flags).asStep(isStep(event) ? text : ""));
      }
    }
  }

  private static boolean isStep(Entry event) {
    return event.f().equals(Events.LEADER) || (event.f().equals(Events.DIED) && !isProvoked(event));
  }

  private static boolean isProvoked(Entry death) {
    return Boolean.TRUE.equals(Events.fields(death).get("provoked"));
  }

  /** Clients record too many events to show all, so only the evidence gets rows. */
  void addClientEvents(List<Entry> evidence) {
    for (Entry event : evidence) {
      if (event.type() == EntryType.EVENT && event.actor() instanceof Actor.Client) {
        String text = names.of(event.actor()) + ": " + Wording.asked(event);
        String node = Objects.toString(event.node(), "");
        rows.add(Row.of(event.time(), Kind.NODE, node, text, Row.EVIDENCE));
      }
    }
  }

  private static String words(Entry event) {
    String detail = Wording.value(Events.fields(event).get("detail"));

    return switch (event.f()) {
      case Events.LEADER ->
          "is seen as leader"
              + (Events.epoch(event).isEmpty() ? "" : " in epoch " + Events.epoch(event));
      case Events.STATE -> NodeState.of(event).words();
      case Events.ROLE -> RoleAnswer.of(event).words();
      case LockStates.CLIENT_ENDED -> Wording.endedClient(event);
      case Events.STARTED -> "starts";
      case Events.DIED -> isProvoked(event) ? "is down" : "exits by itself: " + detail;
      case Events.STALL ->
          Boolean.TRUE.equals(event.value()) ? "the majority does not serve" : "that wait ends";
      case Events.HEALED -> "all faults are healed";
      case Events.NOT_SERVING -> "still not serving: " + Wording.value(event.value());
      case Overrun.EVENT -> detail;
      case Assertion.EVENT ->
          Assertion.of(event)
              .filter(Assertion::failed)
              .map(it -> Wording.cut((it.failure() + " " + it.details()).strip(), LONGEST_LINE))
              .orElse("");
      default -> "";
    };
  }

  /** A simulated message has a text instead of bytes. */
  void add(NodeMessage message) {
    Long arrived = message.arrived();
    List<Long> ends = arrived == null ? List.of() : List.of(arrived);
    addMessage(
        new Row(
            message.sent(),
            Kind.MESSAGE,
            message.from(),
            message.to(),
            message.text(),
            "",
            0,
            ends,
            0));
  }

  private void addMessage(Row sent) {
    rows.add(sent);
    for (long at : sent.ends()) {
      if (at - sent.time() > LATE_NANOS) {
        String text = "sent " + Wording.lasting(at - sent.time()) + " before: " + sent.text();
        rows.add(
            new Row(
                at,
                Kind.LATE,
                /* node= */ sent.peer(),
                /* peer= */ sent.node(),
                text,
                sent.bytes(),
                sent.length(),
                List.of(sent.time()),
                sent.flags()));
      }
    }
  }

  void add(TracedEvent event, Predicate<TracedEvent> repeated, Predicate<TracedEvent> marked) {
    int mark = marked.test(event) ? Row.MARKED : 0;
    switch (event.kind()) {
      case MESSAGE ->
          addMessage(
              row(
                  event,
                  Kind.MESSAGE,
                  Payload.text(event.bytes()),
                  repeated.test(event) && mark == 0 ? Row.REPEATED : mark));
      case LOG ->
          new String(event.bytes().getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8)
              .lines()
              .filter(line -> !line.isBlank())
              .forEach(line ->
                  rows.add(
                      Row.of(
                          event.time(),
                          Kind.LOG,
                          event.node(),
                          Wording.cut(line, LONGEST_LINE),
                          0)));
      case STATE ->
          rows.add(
              Row.of(
                  event.time(),
                  Kind.STATE,
                  event.node(),
                  (event.subject() + " " + event.bytes()).strip(),
                  0));
      case LOST, FAILED_SYNC -> rows.add(row(event, Kind.LOSS, ofDisk(event), mark));
      default -> rows.add(row(event, Kind.DISK, ofDisk(event), mark));
    }
  }

  private static Row row(TracedEvent event, Kind kind, String text, int flags) {
    String peer = kind == Kind.MESSAGE ? event.subject() : "";
    String bytes = event.kind() == TracedEvent.Kind.RENAME ? "" : event.bytes();
    return new Row(
        event.time(),
        kind,
        event.node(),
        peer,
        text,
        bytes,
        event.length(),
        event.delivered(),
        flags);
  }

  private static String ofDisk(TracedEvent event) {
    String file = event.subject();
    String synced = file.isEmpty() ? "all files" : file.equals("/") ? "its data folder" : file;
    String range =
        "%s at %d of %s".formatted(Wording.count(event.length(), "byte"), event.offset(), file);
    return switch (event.kind()) {
      case WRITE -> "writes " + range + ": " + Payload.text(event.bytes());
      case LOST -> "has lost " + range + ": " + Payload.text(event.bytes());
      case SYNC -> "syncs " + synced;
      case FAILED_SYNC -> "fails to sync " + synced;
      case TRUNCATE -> "truncates " + file + " to " + Wording.count(event.offset(), "byte");
      case RENAME -> "renames " + file + " to " + event.bytes();
      default -> "deletes " + file;
    };
  }
}
