package dev.assay.report.page;

import dev.assay.core.run.RunFiles;
import dev.assay.report.cause.Cause;
import dev.assay.report.cause.Row;
import dev.assay.report.history.FaultEpisode;
import dev.assay.report.history.Interval;
import dev.assay.report.history.NodeStory;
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
 * The message diagram of a run, as the data that {@code message-diagram.js} draws.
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
