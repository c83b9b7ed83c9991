package dev.assay.report.page;

import dev.assay.report.cause.Cause;
import dev.assay.report.cause.DecidingMoment;
import dev.assay.report.cause.Row;
import dev.assay.report.drawing.ShareChart;
import dev.assay.report.text.Html;
import dev.assay.report.text.Wording;
import java.util.List;

/** The message diagram, the followed write and the deciding moment. */
record CauseSection(PageModel model, Cause cause) {
  private static final int LONGEST_STEP = 90;

  void write(Html html) {
    List<String> decision = cause.decision();
    if (!decision.isEmpty()) {
      html.leaf("p", decision.getFirst(), "class", "decision");
    }
    MessageDiagram.frame(html, MessageDiagram.ID);
    if (!cause.trail().isEmpty()) {
      html.leaf("h3", "The write").leaf("p", cause.trail().getFirst(), "class", "trail");
      html.open("ul", "class", "trail");
      cause.trail().stream().skip(1).forEach(each -> html.leaf("li", each));
      html.close();
    }
    cause.moment().filter(_ -> decision.size() > 1).ifPresent(it -> moment(html, it, decision));
  }

  private static void steps(Html html, List<Row> steps) {
    html.open("ol", "class", "other-steps");
    for (Row step : steps) {
      String text = step.step().isEmpty() ? step.text() : step.step();
      html.open("li").leaf("span", Wording.at(step.time()));
      html.text(" " + Wording.cut((step.who() + " " + text).strip(), LONGEST_STEP)).close();
    }
    html.close();
  }

  private void moment(Html html, DecidingMoment moment, List<String> decision) {
    html.leaf("h3", "The deciding moment");
    html.leaf(
        "p",
        String.join(
            " ", decision.subList(moment.total(false).runs() > 0 ? 1 : 0, decision.size())));
    html.open("div", "class", "beside");
    new ShareChart(moment).write(html);
    if (moment.nearestValid() >= 0) {
      html.open("div")
          .open("p")
          .leaf("a", "The nearest run without the violation", "href", "nearest-valid/report.html");
      html.text(" is the same until " + Wording.at(moment.nearestValid()) + ". Then:").close();
      steps(html, cause.valid());
      html.close();
    }
    html.close();
  }
}
