package dev.assay.report;

import dev.assay.core.run.RunFiles;
import dev.assay.core.run.RunSpec;
import dev.assay.core.run.TracedEvent;
import dev.assay.report.cause.Cause;
import dev.assay.report.history.NodeStory;
import dev.assay.report.history.ReportInput;
import dev.assay.report.logs.LogPack;
import dev.assay.report.page.Breadcrumbs;
import dev.assay.report.page.LogsSection;
import dev.assay.report.page.MessageDiagram;
import dev.assay.report.page.OperationPack;
import dev.assay.report.page.Page;
import dev.assay.report.page.PageData;
import dev.assay.report.page.PageModel;
import dev.assay.report.page.Section;
import dev.assay.report.text.Templates;
import dev.assay.report.text.Wording;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Writes {@code report.html}: a self-contained file that opens from disk, loads no other resource,
 * and never treats text from the history as markup.
 */
public final class ReportWriter {
  private static final List<String> SCRIPTS =
      List.of(
          "helpers",
          "copy",
          "theme",
          "operations",
          "window",
          "rows",
          "overview",
          "timeline",
          "filter",
          "pointer",
          "charts",
          "logs",
          "message-diagram",
          "page");
  private static final List<String> STYLES =
      List.of("base", "sections", "picture", "logs", "message-diagram", "print");

  /** The files of a run that the page links to, if they exist. */
  private static final List<String> FILES =
      List.of(
          "run.json",
          "history.jsonl",
          "verdict.json",
          "summary.md",
          "trace.json",
          "junit.xml",
          "failure.dot",
          "messages.jsonl",
          "events.jsonl",
          "diagram.txt",
          "finding.zip",
          "assay.log",
          "clients.log",
          "nodes/");

  private ReportWriter() {}

  /**
   * Writes the page atomically, {@code diagram.txt} if the run has traced events, and the diagram's
   * excerpt if it has a violation. It reads the events from the page's folder, and links to the
   * run's files that exist there by then.
   */
  public static void write(ReportInput input, Path reportHtml) throws IOException {
    RunFiles files = new RunFiles(reportHtml.resolveSibling(""));
    PageModel bare =
        PageModel.of(input, input.recorded() ? List.of() : TracedEvent.read(files.states()));
    Optional<Cause> cause =
        Cause.of(input, bare.history(), bare.nodes().stream().map(NodeStory::name).toList(), files);
    if (cause.filter(Cause::traced).isPresent()) {
      Files.writeString(files.diagram(), cause.get().text());
    }
    if (cause.isPresent() && !input.broken().isEmpty()) {
      MessageDiagram.writeExcerpt(bare, cause.get(), files);
    }
    PageModel model = bare.with(beside(reportHtml));
    OperationPack pack = OperationPack.of(model);
    LogsSection logs = new LogsSection(logs(model, files));
    Map<String, String> above = input.recorded() ? Map.of() : Breadcrumbs.above(reportHtml);
    Page page =
        new Page(title(input), STYLES, body(input, Section.all(model, cause, logs), above))
            .data("application/json", "data", Page.json(PageData.of(model, pack)))
            .data("text/plain", "operations", pack.columns())
            .data("text/plain", "dictionary", pack.dictionary());
    cause.ifPresent(
        it -> page.data("text/plain", MessageDiagram.ID, MessageDiagram.packed(model, it)));
    logs.addData(page);
    page.script(SCRIPTS).write(reportHtml);
  }

  private static LogPack logs(PageModel model, RunFiles files) {
    ReportInput input = model.input();
    long focus =
        input.broken().stream()
            .filter(it -> !it.evidence().isEmpty())
            .mapToLong(it -> it.evidence().getLast().time())
            .findFirst()
            .orElse(0);
    // A file beside the report of another tool's history does not belong to that history.
    return input.recorded()
        ? LogPack.empty()
        : LogPack.of(input.logs(), files.clientLog(), model.names(), focus);
  }

  private static List<String> beside(Path reportHtml) throws IOException {
    List<String> found = new ArrayList<>();
    for (String name : FILES) {
      Path file = reportHtml.resolveSibling(name);
      if (Files.isRegularFile(file) || (Files.isDirectory(file) && !empty(file))) {
        found.add(name);
      }
    }
    return found;
  }

  private static boolean empty(Path folder) throws IOException {
    try (Stream<Path> content = Files.list(folder)) {
      return content.findAny().isEmpty();
    }
  }

  private static String title(ReportInput input) {
    String name = input.system().name();
    String where =
        input.recorded() ? " · " + name : " on " + name + " · seed " + input.spec().seed();
    return Wording.title(input.verdict()) + " · " + input.spec().workload() + where;
  }

  private static String body(ReportInput input, List<Section> sections, Map<String, String> above) {
    RunSpec spec = input.spec();
    String nodes = spec.nodes() > 0 ? ", " + Wording.count(spec.nodes(), "node") : "";
    String subject =
        input.recorded()
            ? spec.system() + ", checked as " + spec.workload()
            : spec.workload() + " on " + input.system().name() + nodes;
    return Templates.REPORT.render("report.jte", new Body(subject, above, sections));
  }

  /** {@code above} has the links to the pages that list the run, by their titles. */
  record Body(String subject, Map<String, String> above, List<Section> sections) {}
}
