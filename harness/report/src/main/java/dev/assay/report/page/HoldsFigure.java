package dev.assay.report.page;

import dev.assay.checker.lease.LeaseClaims;
import dev.assay.report.history.Interval;
import dev.assay.report.lease.HoldView;
import dev.assay.report.lease.HoldView.Ending;
import dev.assay.report.lease.HoldView.Held;
import dev.assay.report.lease.HoldView.Row;
import dev.assay.report.lease.HoldView.Source;
import dev.assay.report.text.Wording;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** The holds around a violation of a lock or a leadership, as a figure and as a table. */
record HoldsFigure(PageModel model, HoldView view) {
  private static final int MOST_PERIODS = 60;

  /** A line of the table. */
  record Period(String who, Interval time, String text) {}

  /** Whether a hold ends like this within the figure. */
  boolean shows(Ending ending) {
    return view.rows().stream()
        .flatMap(row -> row.holds().stream())
        .anyMatch(it -> it.ending() == ending && it.time().to() <= view.window().to());
  }

  String confirmation() {
    return switch (view.source()) {
      case LIBRARY, BUILT_IN -> "confirmation";
      case RENEWING -> "renewal";
      case NODES -> "report";
    };
  }

  String remarks() {
    LeaseClaims claims = LeaseClaims.in(model.input().history());
    // The sessions of a built-in client have nothing to do with the leadership of nodes.
    boolean leased = claims.isClaimed() && !(claims.builtIn() && view.source() == Source.NODES);
    int faults = view.rows().stream().mapToInt(Row::omittedFaults).sum();
    return (leased ? "A lease lasts " + Wording.lasting(claims.nanos()) + ". " : "")
        + switch (view.source()) {
          case LIBRARY ->
              "A confirmation is a successful alive operation. Assay sees neither the"
                  + " client's own renewals nor when a lease expires on the server.";
          case BUILT_IN ->
              "A confirmation is a request of the holder that the server accepted. Heartbeats, and"
                  + " the expiry of a session on the server, are not recorded.";
          case RENEWING ->
              "Each successful alive operation renews the lease. Its expiry on the server is not"
                  + " recorded.";
          case NODES ->
              "A leader's repeated reports are recorded only while it has a rival. Assay sees no"
                  + " renewal or expiry of a lease.";
        }
        + (view.omitted() == 0 ? "" : " Not shown: " + Wording.count(view.omitted(), "row") + ".")
        + (faults == 0 ? "" : " Not shown: " + Wording.count(faults, "fault") + ".");
  }

  Nearest<Period> periods() {
    List<Period> all = new ArrayList<>();
    for (Row row : view.rows()) {
      row.waits().forEach(it -> all.add(new Period(row.name(), it, "waits")));
      row.holds().forEach(it -> all.add(new Period(row.name(), it.time(), words(it))));
      row.faults().forEach(it -> all.add(new Period(row.name(), it.time(), it.label())));
    }
    all.sort(Comparator.comparingLong(it -> it.time().from()));
    return Nearest.of(model.evidence(), all, MOST_PERIODS, Period::time);
  }

  private String words(Held hold) {
    String confirmed =
        hold.confirmations().isEmpty()
            ? "no " + confirmation()
            : Wording.count(hold.confirmations().size(), confirmation())
                + ", the last at "
                + Wording.at(hold.confirmedNanos());
    String verb = view.source() == Source.NODES ? "leads" : "holds";
    return "%s (%s), %s".formatted(verb, confirmed, hold.ending().words());
  }
}
