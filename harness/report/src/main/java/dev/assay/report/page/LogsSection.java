package dev.assay.report.page;

import dev.assay.report.logs.LogPack;
import dev.assay.report.text.Html;
import dev.assay.report.text.Wording;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** The frame of the merged logs, and the data with which {@code logs.js} fills it. */
public record LogsSection(LogPack pack) {
  private static final String ARRIVED =
      "A time says when the line arrived, which is late if the program buffers its output; ≤ marks"
          + " an upper bound.";
  private static final String STATED =
      "This run did not record when lines arrived, so their times are those of each node's clock.";

  private record Index(List<String> sources, List<Chunk> chunks) {}

  private record Chunk(long from, long to, Map<Integer, Integer> worst) {}

  boolean isEmpty() {
    return pack.chunks().isEmpty();
  }

  void write(Html html) {
    html.open("div", "id", "logs")
        .open("form", "id", "log-filters", "class", "filters", "role", "search");
    Comparator<String> order = Comparator.comparingInt(String::length);
    html.choice("source", "Log of", pack.sources().stream().sorted(order.thenComparing(it -> it)));
    html.open("label").leaf("span", "Level").open("select", "name", "level");
    html.leaf("option", "any", "value", "0").leaf("option", "info and above", "value", "1");
    html.leaf("option", "warnings and errors", "value", "2").leaf("option", "errors", "value", "3");
    html.close(2).open("label").leaf("span", "Text");
    html.single("input", "type", "search", "name", "text", "autocomplete", "off").close();
    html.leaf("button", "Clear", "type", "reset");
    html.leaf("span", "", "id", "log-status", "class", "range", "role", "status").close();
    html.open(
        "div", "id", "log-frame", "tabindex", "0", "role", "group", "aria-label", "Log lines");
    html.leaf("button", "Earlier lines", "type", "button", "id", "log-earlier", "hidden", "hidden");
    html.leaf("div", "", "id", "log-lines");
    html.leaf("button", "Later lines", "type", "button", "id", "log-later", "hidden", "hidden");
    html.close()
        .note("Select a line to find it on the timeline. " + (pack.stated() ? STATED : ARRIVED));
    if (!pack.complete()) {
      html.note(
          "The logs are too large, so this page has only their lines from %s to %s."
              .formatted(
                  Wording.at(pack.chunks().getFirst().from() * 1000),
                  Wording.at(pack.chunks().getLast().to() * 1000)));
    }
    html.close();
  }

  public void addData(Page page) {
    if (isEmpty()) {
      return;
    }
    List<LogPack.Chunk> all = pack.chunks();
    List<Chunk> chunks = all.stream().map(it -> new Chunk(it.from(), it.to(), it.worst())).toList();
    List<String> sources = pack.sources().stream().map(Wording::visible).toList();
    page.data("application/json", "log-index", Page.json(new Index(sources, chunks)));
    for (int at = 0; at < all.size(); at++) {
      page.data("text/plain", "log-chunk-" + at, all.get(at).data());
    }
  }
}
