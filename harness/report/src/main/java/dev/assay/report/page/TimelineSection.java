package dev.assay.report.page;

import dev.assay.checker.judge.OperationTally;
import dev.assay.report.page.PageData.TimelineLayout;
import dev.assay.report.text.Html;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Clients, nodes and faults on one time axis, and the logs below them; drawn by the script. */
record TimelineSection(PageModel model, LogsSection logs) {
  /** The number of keys suggested in the filter; any other can be typed. */
  private static final int MOST_KEYS = 200;

  void write(Html html) {
    html.open("div", "class", "toolbar", "id", "timeline-tools");
    button(html, "zoom-in", "+", "Zoom in (+)");
    button(html, "zoom-out", "−", "Zoom out (−)");
    button(html, "earlier", "←", "Earlier (←)");
    button(html, "later", "→", "Later (→)");
    button(html, "fit", "Whole run", "Show the whole run (0)");
    if (!model.flagged().isEmpty()) {
      button(html, "unflagged", "▲ Previous", "Previous operation of the counterexample (p)");
      button(html, "flagged", "▼ Next flagged", "Next operation of the counterexample (n)");
    }
    html.leaf("button", "Copy link", "type", "button", "id", "timeline-link", "class", "waiting");
    html.leaf("span", "", "id", "timeline-range", "class", "range").close();
    filters(html);
    stage(html);
    html.leaf("div", "", "id", "tip", "class", "tip", "hidden", "hidden", "role", "status");
    legend(html);
    if (!logs.isEmpty()) {
      logs.write(html);
    }
    keys(html);
    table(html);
    html.open("noscript");
    html.leaf("p", "The timeline and the charts need JavaScript. The tables do not.");
    html.close();
  }

  /** The canvas and, below it, a description of what is selected. */
  private void stage(Html html) {
    html.open(
        "div", "class", "stage", "style", "height:" + TimelineLayout.of(model).height() + "px");
    String label =
        "Timeline of faults, nodes and clients. The tables of this page have the same information.";
    html.open("canvas", "id", "timeline-canvas", "tabindex", "0", "role", "img")
        .with("aria-label", label)
        .close(2);
    html.leaf("p", "", "id", "timeline-said", "class", "note said", "aria-live", "polite");
  }

  private void filters(Html html) {
    html.open("form", "id", "timeline-filters", "class", "filters", "role", "search");
    html.choice("kind", "Kind", model.exercised().stream().map(OperationTally::f));
    html.choice("outcome", "Outcome", Stream.of("ok", "fail", "unknown"));
    html.choice("client", "Client", IntStream.range(0, model.rows()).mapToObj(Integer::toString));
    html.open("label").leaf("span", "Key");
    html.single("input", "type", "search", "name", "key", "list", "keys", "autocomplete", "off");
    html.close().open("datalist", "id", "keys");
    model.history().operations().stream()
        .map(operation -> operation.invocation().key())
        .filter(Objects::nonNull)
        .distinct()
        .limit(MOST_KEYS)
        .forEach(key -> html.leaf("option", "", "value", key));
    html.close().leaf("button", "Clear", "type", "reset");
    html.leaf("span", "", "id", "timeline-shown", "class", "range", "role", "status").close();
  }

  /** An accessible table of the same operations, filled by the script. */
  private static void table(Html html) {
    html.open("details", "id", "timeline-table");
    html.leaf("summary", "The operations in the visible time range, as a table");
    html.open("div", "class", "scroll").open("table", "class", "operations stacked");
    html.leaf("caption", "The operations in view");
    html.headings("Line", "Client", "Operation", "Outcome", "Sent", "Took", "Node").close(4);
  }

  private static void button(Html html, String action, String text, String title) {
    html.open("button", "type", "button", "data-action", action)
        .with("title", title, "aria-label", title)
        .text(text)
        .close();
  }

  private void legend(Html html) {
    html.open("ul", "class", "legend");
    key(html, "ok", "ok: took effect");
    key(html, "fail", "fail: had no effect (drawn as a thinner bar)");
    key(html, "info", "unknown outcome (hatched)");
    if (!model.flagged().isEmpty()) {
      key(html, "flagged", "counterexample");
    }
    if (!model.marks().isEmpty()) {
      key(html, "marked", "event of the counterexample");
    }
    if (!model.history().faults().isEmpty()) {
      key(html, "fault", "fault, proven");
      key(html, "hatched", "fault that may be active (starting, healing or unproven)");
    }
    key(html, "leader", "claims to lead");
    key(html, "down", "node down");
    html.close();
  }

  private static void keys(Html html) {
    html.open("p", "class", "note").text("Select an operation or a fault to see the logs there. ");
    html.text("Drag or press ").leaf("kbd", "← →").text(" to pan. To zoom, pinch, press ");
    html.leaf("kbd", "+ −").text(", or click the timeline and scroll. ").leaf("kbd", "0");
    html.text(" shows the whole run. ").leaf("kbd", "n").text(" and ").leaf("kbd", "p");
    html.text(" step through the counterexample. Hover over an item for details.").close();
  }

  static void key(Html html, String style, String text) {
    html.open("li").leaf("span", "", "class", "swatch " + style).text(text).close();
  }
}
