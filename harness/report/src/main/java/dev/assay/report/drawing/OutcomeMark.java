package dev.assay.report.drawing;

import dev.assay.report.history.Operation;
import dev.assay.report.text.Html;

/** An operation's outcome as a CSS class, a symbol and a word. */
public record OutcomeMark(String style, String mark, String word) {
  public static OutcomeMark of(Operation operation) {
    return switch (operation.outcome()) {
      case OK -> new OutcomeMark("ok", "✓", "ok");
      case FAIL -> new OutcomeMark("fail", "✕", "fail");
      case INFO, INVOKE ->
          new OutcomeMark("info", "?", operation.completion() == null ? "no response" : "unknown");
      case EVENT -> new OutcomeMark("event", "◆", "event");
    };
  }

  public void write(Html html) {
    html.open("span", "class", "outcome " + style);
    html.leaf("span", mark, "class", "mark", "aria-hidden", "true").text(word).close();
  }
}
