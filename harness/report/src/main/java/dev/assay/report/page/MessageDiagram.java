package dev.assay.report.page;

import dev.assay.core.run.RunFiles;
import dev.assay.report.cause.Cause;
import dev.assay.report.cause.Row;
import dev.assay.report.history.FaultEpisode;
import dev.assay.report.history.Interval;
import dev.assay.report.history.NodeStory;
import dev.assay.report.text.Html;
import dev.assay.report.text.Wording;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The message diagram of a run: its frame in a page, and the data that {@code message-diagram.js}
 * draws there.
 *
 * @param slots the number of clients; a client's number modulo this is its lane
 * @param traced whether the rows include disk calls and log lines, and a replay can stop at one
 * @param command repeats the run
 * @param excerpt whether earlier or later rows are left out
 * @param spans a node, a style and two times each
 * @param rows the fields of each {@link Row} in order, and then who acts
 */
public record MessageDiagram(
    List<String> nodes,
    int slots,
    long focus,
    boolean traced,
    String command,
    boolean excerpt,
    List<List<Object>> spans,
    List<List<Object>> rows) {
  /** The id of the data in a run's report. */
  public static final String ID = "message-diagram";

  /** A report and an excerpt have about this much of the rows' bytes, before compression. */
  private static final int MOST_BYTES = 16 << 20;

  private static final int MOST_EXCERPT_BYTES = 512 << 10;

  /** A larger file was not written by {@link #writeExcerpt}. */
  private static final int LARGEST_EXCERPT_FILE = 4 << 20;

  /** The whole diagram, as gzip in base64. */
  public static String packed(PageModel model, Cause cause) {
    return packed(model, cause, cause.rows(), MOST_BYTES);
  }

  /** Stores the rows around the violation, so that other pages need not read the whole run. */
  public static void writeExcerpt(PageModel model, Cause cause, RunFiles files) throws IOException {
    String packed = packed(model, cause, cause.excerpt(), MOST_EXCERPT_BYTES);
    Files.write(files.diagramExcerpt(), Base64.getDecoder().decode(packed));
  }

  /** A run's excerpt in the form of {@link #packed}; empty if it has no readable one. */
  public static Optional<String> readExcerpt(RunFiles files) {
    Path file = files.diagramExcerpt();
    try {
      return Files.size(file) > LARGEST_EXCERPT_FILE
          ? Optional.empty()
          : Optional.of(Base64.getEncoder().encodeToString(Files.readAllBytes(file)));
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  private static String packed(PageModel model, Cause cause, List<Row> rows, int mostBytes) {
    int each = Math.clamp(mostBytes / Math.max(1, rows.size()), 64, 4_096);
    MessageDiagram data =
        new MessageDiagram(
            model.nodes().stream().map(NodeStory::name).toList(),
            model.rows(),
            cause.focus(),
            cause.traced(),
            Wording.visible(model.input().repeatCommand()),
            rows.size() < cause.rows().size(),
            spans(model),
            rows.stream().map(row -> fields(row, each)).toList());
    return OperationPack.zipped(Page.json(data).getBytes(StandardCharsets.UTF_8));
  }

  /** Writes the empty frame, which the script fills from the page's data with this id. */
  public static void frame(Html html, String id) {
    html.open("div", "class", "message-diagram", "data-source", id);
    toolbar(html);
    html.open("div", "class", "lanes", "tabindex", "0", "role", "group");
    html.with("aria-label", "The nodes' events in order; diagram.txt has them as text");
    html.leaf("div", "", "class", "lanes-head").leaf("div", "", "class", "lanes-body").close();
    html.leaf("pre", "", "class", "lanes-detail", "hidden", "hidden");
    html.open("p", "class", "note");
    html.text(
        "Time runs downwards, one row per event. A green lane leads, a dotted one is down, and"
            + " purple marks a fault. Select a row for its details.");
    html.leaf(
        "span",
        " An arrow ends where the receiver read the message. Fields such as {1:3} are guessed from"
            + " the bytes. Yellow rows contain the write.",
        "class",
        "traced");
    html.open("span", "class", "excerpt", "hidden", "hidden");
    html.text(" Only the rows around the violation are shown; the run's report has the others.");
    html.close(3);
  }

  private static void toolbar(Html html) {
    html.open("div", "class", "lanes-bar");
    html.leaf("button", "◀", "type", "button", "data-go", "-1", "title", "Previous marked row (p)");
    html.leaf("button", "▶", "type", "button", "data-go", "1", "title", "Next marked row (n)");
    filter(html.open("label"), "unrelated", "other keys");
    filter(html.open("label", "class", "traced"), "repeated", "repeated messages");
    filter(html.open("label", "class", "traced"), "disk", "disk calls");
    filter(html.open("label", "class", "traced"), "log", "log lines");
    filter(html.open("label"), "state", "states");
    html.single("input", "type", "search", "class", "lanes-find");
    html.with("placeholder", "Find, then Enter", "aria-label", "Find");
    html.leaf("span", "", "role", "status").close();
  }

  private static void filter(Html label, String name, String text) {
    label.single("input", "type", "checkbox", "name", name).text(" " + text).close();
  }

  private static List<Object> fields(Row row, int mostBytes) {
    return List.of(
        row.time(),
        row.kind().name().toLowerCase(Locale.ROOT),
        row.node(),
        row.peer(),
        Wording.visible(row.text()),
        row.bytes().substring(0, Math.min(mostBytes, row.bytes().length())),
        row.length(),
        row.ends(),
        row.flags(),
        Wording.visible(row.who()));
  }

  private static List<List<Object>> spans(PageModel model) {
    List<List<Object>> spans = new ArrayList<>();
    for (FaultEpisode fault : model.history().faults()) {
      Interval time = fault.asked(model.history().end());
      fault.nodes().forEach(node -> spans.add(List.of(node, "fault", time.from(), time.to())));
    }
    for (NodeStory node : model.nodes()) {
      node.reigns().forEach(it -> spans.add(List.of(node.name(), "leader", it.from(), it.to())));
      node.downs().forEach(it -> spans.add(List.of(node.name(), "down", it.from(), it.to())));
    }
    return spans;
  }
}
