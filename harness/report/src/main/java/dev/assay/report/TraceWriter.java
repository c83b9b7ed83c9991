package dev.assay.report;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.report.history.FaultEpisode;
import dev.assay.report.history.Interval;
import dev.assay.report.history.NodeMessage;
import dev.assay.report.history.NodeStory;
import dev.assay.report.history.Operation;
import dev.assay.report.history.ReportInput;
import dev.assay.report.page.PageModel;
import dev.assay.report.text.Wording;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

/**
 * Writes {@code trace.json}: the run as Chrome trace events, for Perfetto. Clients, faults, nodes
 * and any captured messages each form a group, with a row per member. Spans in a row must be nested
 * or disjoint, so one that would cross gets another row of the same name.
 */
public final class TraceWriter {
  private static final JsonFactory FACTORY = JsonFactory.builder().build();
  private static final int TEXT_LENGTH = 500;

  /** Arrows connect spans, so a message's send and arrival each get a span this long. */
  private static final long MESSAGE_NANOS = 1_000;

  private final PageModel model;
  private final JsonGenerator json;
  private final long runEnd;

  /** The rows of one group; groups are shown in the order of their numbers. */
  private final class Rows {
    private final int group;

    /** For each name its rows, and until when each is occupied. */
    private final Map<String, Map<Integer, Long>> lanes = new LinkedHashMap<>();

    private int last;

    Rows(int group, String name) {
      this.group = group;
      metadata("process_name");
      json.writeObjectPropertyStart("args").writeStringProperty("name", name);
      json.writeEndObject().writeEndObject();
      metadata("process_sort_index");
      json.writeObjectPropertyStart("args").writeNumberProperty("sort_index", group);
      json.writeEndObject().writeEndObject();
    }

    /** Reserves a row that is free from {@code from} to {@code to}. */
    int row(String name, long from, long to) {
      Map<Integer, Long> ends = lanes.computeIfAbsent(name, _ -> new LinkedHashMap<>());
      for (Map.Entry<Integer, Long> lane : ends.entrySet()) {
        if (lane.getValue() <= from) {
          lane.setValue(to);
          return lane.getKey();
        }
      }
      ends.put(++last, to);
      metadata("thread_name");
      json.writeNumberProperty("tid", last);
      json.writeObjectPropertyStart("args").writeStringProperty("name", Wording.visible(name));
      json.writeEndObject().writeEndObject();
      return last;
    }

    private void metadata(String name) {
      json.writeStartObject().writeStringProperty("ph", "M").writeStringProperty("name", name);
      json.writeNumberProperty("pid", group);
    }
  }

  private TraceWriter(PageModel model, JsonGenerator json) {
    this.model = model;
    this.json = json;
    this.runEnd = model.history().end();
  }

  /** Writes the file atomically. */
  public static void write(ReportInput input, Path traceJson) throws IOException {
    Path unfinished = traceJson.resolveSibling(traceJson.getFileName() + ".part");
    try {
      try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(unfinished), 1 << 16);
          JsonGenerator json = FACTORY.createGenerator(ObjectWriteContext.empty(), out)) {
        new TraceWriter(PageModel.of(input, List.of()), json).all();
      }
      Files.move(unfinished, traceJson, StandardCopyOption.REPLACE_EXISTING);
    } finally {
      Files.deleteIfExists(unfinished);
    }
  }

  private void all() {
    json.writeStartObject();
    json.writeStringProperty("displayTimeUnit", "ms");
    json.writeObjectPropertyStart("otherData");
    json.writeStringProperty("verdict", model.input().verdict().word());
    json.writeStringProperty("seed", Long.toString(model.input().spec().seed()));
    json.writeStringProperty("command", model.input().repeatCommand());
    json.writeEndObject();
    json.writeArrayPropertyStart("traceEvents");
    operations();
    faults();
    nodes();
    if (!model.input().messages().isEmpty()) {
      messages();
    }
    events();
    json.writeEndArray().writeEndObject();
  }

  private void operations() {
    Rows rows = new Rows(1, "clients");
    for (Operation operation : model.history().operations()) {
      Entry asked = operation.invocation();
      long from = operation.start();
      long to = operation.end(runEnd);
      int client = model.names().client(operation.process());
      boolean flagged = model.flagged(operation);
      int row = rows.row("client " + client % model.rows(), from, to);
      begin("X", (flagged ? "▼ " : "") + Wording.asked(asked), rows, row, from);
      json.writeNumberProperty("dur", micros(to - from));
      json.writeStringProperty("cat", operation.outcome().word());
      if (flagged) {
        json.writeStringProperty("cname", "terrible");
      }
      json.writeObjectPropertyStart("args");
      json.writeStringProperty("outcome", operation.outcome().word());
      text("answer", operation.answer());
      json.writeNumberProperty("client", client);
      json.writeNumberProperty("process", operation.process());
      text("node", Objects.toString(operation.node(), ""));
      json.writeNumberProperty("line", asked.index() + 1);
      json.writeEndObject().writeEndObject();
    }
  }

  private void nodes() {
    Rows rows = new Rows(3, "nodes");
    for (NodeStory node : model.nodes()) {
      for (NodeStory.Reign reign : node.reigns()) {
        String name = reign.epoch().isEmpty() ? "leader" : "leader, epoch " + reign.epoch();
        int row = rows.row(node.name(), reign.from(), reign.to());
        span(rows, row, name, reign.from(), reign.to(), Map.of());
      }
      for (NodeStory.Down down : node.downs()) {
        String name = down.provoked() ? "down" : "down, unexpectedly";
        int row = rows.row(node.name(), down.from(), down.to());
        span(rows, row, name, down.from(), down.to(), Map.of("detail", down.detail()));
      }
    }
  }

  private void faults() {
    Rows rows = new Rows(2, "faults");
    for (FaultEpisode fault : model.history().faults()) {
      Interval asked = fault.asked(runEnd);
      Interval confirmed = fault.confirmed(runEnd);
      Map<String, String> more = new LinkedHashMap<>();
      more.put("standing", fault.standing().word());
      more.put("targets", fault.targets());
      more.put("stretch", fault.stretch() == 0 ? "" : Long.toString(fault.stretch()));
      more.put("proof", fault.proof());
      more.put("healed", fault.healProof());
      int row = rows.row(fault.kind(), asked.from(), asked.to());
      span(rows, row, fault.label() + ", asked", asked.from(), asked.to(), more);
      if (fault.proven() && confirmed.to() <= asked.to()) {
        String name = fault.label() + ", proven";
        span(rows, row, name, confirmed.from(), confirmed.to(), Map.of());
      }
    }
  }

  /** The sending of a message, or its arrival. */
  private record End(int number, NodeMessage message, boolean arrival, long at) {
    String node() {
      return arrival ? message.to() : message.from();
    }

    String words() {
      String lost = message.arrived() == null ? ", did not arrive" : "";
      String way = arrival ? "from " + message.from() : "to " + message.to() + lost;
      return way + ": " + message.text();
    }
  }

  /** Writes each message as an arrow from its sender to its receiver. */
  private void messages() {
    List<End> ends = new ArrayList<>();
    for (NodeMessage message : model.input().messages()) {
      int number = ends.size();
      ends.add(new End(number, message, false, message.sent()));
      Long arrived = message.arrived();
      if (arrived != null) {
        ends.add(new End(number, message, true, arrived));
      }
    }
    ends.sort(Comparator.comparingLong(End::at));
    Map<String, List<End>> moments = new LinkedHashMap<>();
    for (End end : ends) {
      moments.computeIfAbsent(end.at() + " " + end.node(), unseen -> new ArrayList<>()).add(end);
    }
    Rows rows = new Rows(4, "messages between nodes");
    moments.values().forEach(moment -> moment(rows, moment));
  }

  /** Writes one span for all that a node sends and receives at one instant. */
  private void moment(Rows rows, List<End> ends) {
    long at = ends.getFirst().at();
    int row = rows.row(ends.getFirst().node(), at, at + MESSAGE_NANOS);
    String words = ends.stream().map(End::words).collect(Collectors.joining("; "));
    span(rows, row, words, at, at + MESSAGE_NANOS, Map.of());
    for (End end : ends) {
      if (end.message().arrived() != null) {
        // One end of an arrow, bound to the span in which it lies.
        begin(end.arrival() ? "f" : "s", "message", rows, row, at);
        json.writeStringProperty("cat", "message").writeNumberProperty("id", end.number());
        json.writeStringProperty("bp", "e").writeEndObject();
      }
    }
  }

  /** Writes instant events: phases of the run, and node starts and deaths. */
  private void events() {
    Rows rows = new Rows(5, "run");
    for (Entry event : model.history().events()) {
      long at = Math.max(0, event.time());
      String who = event.actor() instanceof Actor.Node(String name) ? name : "run";
      int row = rows.row(who, at, at);
      begin("i", event.f(), rows, row, at);
      json.writeStringProperty("s", event.type() == EntryType.EVENT ? "t" : "p");
      json.writeObjectPropertyStart("args");
      text("value", Wording.value(event.value()));
      json.writeEndObject().writeEndObject();
    }
  }

  private void span(Rows rows, int row, String name, long from, long to, Map<String, String> more) {
    begin("X", name, rows, row, from);
    json.writeNumberProperty("dur", micros(to - from));
    json.writeObjectPropertyStart("args");
    more.forEach(this::text);
    json.writeEndObject().writeEndObject();
  }

  /** Writes the fields common to all events; times are in microseconds. */
  private void begin(String phase, String name, Rows rows, int row, long nanos) {
    json.writeStartObject();
    json.writeStringProperty("ph", phase);
    json.writeStringProperty("name", shown(name));
    json.writeNumberProperty("pid", rows.group).writeNumberProperty("tid", row);
    json.writeNumberProperty("ts", micros(nanos));
  }

  /** Exact, and without an exponent, which not every reader of the format expects. */
  private static BigDecimal micros(long nanos) {
    return BigDecimal.valueOf(nanos, 3);
  }

  private void text(String name, String value) {
    if (!value.isEmpty()) {
      json.writeStringProperty(name, shown(value));
    }
  }

  private static String shown(String text) {
    return Wording.visible(Wording.cut(text, TEXT_LENGTH));
  }
}
