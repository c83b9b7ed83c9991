package dev.assay.report.page;

import dev.assay.checker.lease.LeaseClaims;
import dev.assay.report.drawing.HoldDiagram;
import dev.assay.report.history.Interval;
import dev.assay.report.lease.HoldView;
import dev.assay.report.lease.HoldView.Ending;
import dev.assay.report.lease.HoldView.Held;
import dev.assay.report.lease.HoldView.Row;
import dev.assay.report.lease.HoldView.Source;
import dev.assay.report.page.PageModel.NearestInTime;
import dev.assay.report.text.Html;
import dev.assay.report.text.Wording;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/** The holds around a violation of a lock or a leadership, as a figure and as a table. */
record HoldsFigure(PageModel model, HoldView holds) {
  private static final int MOST_PERIODS = 60;

  /** A line of the table. */
  private record Period(String who, Interval time, String text) {}

  void write(Html html) {
    html.open("div", "class", "holders").leaf("p", holds.violation().caption());
    new HoldDiagram(holds).open(html);
    legend(html, holds);
    html.leaf("figcaption", remarks(holds)).close();
    table(html, holds);
    html.close();
  }

  private static void legend(Html html, HoldView view) {
    html.open("ul", "class", "legend");
    if (view.source() == Source.NODES) {
      TimelineSection.key(html, "leader", "leads");
      TimelineSection.key(html, "confirmation", "reports that it leads");
    } else {
      TimelineSection.key(html, "wait", "waits");
      TimelineSection.key(html, "leader", "holds");
      TimelineSection.key(html, "confirmation", confirmation(view));
      TimelineSection.key(html, "unconfirmed", "holds, after its last " + confirmation(view));
    }
    if (anyHold(view, it -> it.ending() == Ending.LOST)) {
      html.leaf("li", "✕ learns of the loss");
    }
    if (anyHold(view, it -> it.ending() == Ending.ENDED)) {
      html.leaf("li", "■ its process ends");
    }
    if (view.rows().stream().anyMatch(row -> !row.faults().isEmpty())) {
      TimelineSection.key(html, "fault thin", "fault");
    }
    html.close();
  }

  private static boolean anyHold(HoldView view, Predicate<Held> test) {
    return view.rows().stream()
        .flatMap(row -> row.holds().stream())
        .anyMatch(test.and(it -> it.time().to() <= view.window().to()));
  }

  private static String confirmation(HoldView view) {
    return switch (view.source()) {
      case LIBRARY, BUILT_IN -> "confirmation";
      case RENEWING -> "renewal";
      case NODES -> "report";
    };
  }

  private String remarks(HoldView view) {
    LeaseClaims claims = LeaseClaims.in(model.input().history());
    // The sessions of a built-in client have nothing to do with the leadership of nodes.
    boolean leased = claims.isClaimed() && !(claims.builtIn() && view.source() == Source.NODES);
    int faults = view.rows().stream().mapToInt(Row::omittedFaults).sum();
    return (leased ? "A lease lasts " + Wording.lasting(claims.nanos()) + ". " : "")
        + switch (view.source()) {
          case LIBRARY ->
              "A confirmation is a successful work or publish operation. Assay sees neither the"
                  + " client's own renewals nor when a lease expires on the server.";
          case BUILT_IN ->
              "A confirmation is a request of the holder that the server accepted. Heartbeats, and"
                  + " the expiry of a session on the server, are not recorded.";
          case RENEWING ->
              "Each successful work operation renews the lease. Its expiry on the server is not"
                  + " recorded.";
          case NODES ->
              "A leader's repeated reports are recorded only while it has a rival. Assay sees no"
                  + " renewal or expiry of a lease.";
        }
        + (view.omitted() == 0 ? "" : " Not shown: " + Wording.count(view.omitted(), "row") + ".")
        + (faults == 0 ? "" : " Not shown: " + Wording.count(faults, "fault") + ".");
  }

  private void table(Html html, HoldView view) {
    List<Period> all = new ArrayList<>();
    for (Row row : view.rows()) {
      row.waits().forEach(it -> all.add(new Period(row.name(), it, "waits")));
      row.holds().forEach(it -> all.add(new Period(row.name(), it.time(), words(view, it))));
      row.faults().forEach(it -> all.add(new Period(row.name(), it.time(), it.label())));
    }
    all.sort(Comparator.comparingLong(it -> it.time().from()));
    html.open("details").leaf("summary", "The figure as a table");
    html.open("div", "class", "scroll").open("table");
    html.headings("Row", "From", "Until", "State or fault");
    NearestInTime nearest = model.nearest();
    for (Period each : nearest.of(all, MOST_PERIODS, Period::time)) {
      html.open("tr").leaf("th", each.who(), "scope", "row", "class", "number");
      html.number(Wording.at(each.time().from())).number(Wording.at(each.time().to()));
      html.leaf("td", Wording.cut(each.text(), 200)).close();
    }
    html.close(3);
    nearest.note(html, all.size() - MOST_PERIODS, "period");
    html.close();
  }

  private static String words(HoldView view, Held hold) {
    String confirmed =
        hold.confirmations().isEmpty()
            ? "no " + confirmation(view)
            : Wording.count(hold.confirmations().size(), confirmation(view))
                + ", the last at "
                + Wording.at(hold.confirmedNanos());
    String verb = view.source() == Source.NODES ? "leads" : "holds";
    return "%s (%s), %s".formatted(verb, confirmed, hold.ending().words());
  }
}
