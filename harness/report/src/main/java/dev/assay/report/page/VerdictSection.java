package dev.assay.report.page;

import dev.assay.checker.invariant.CatchesUp;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Verdict;
import dev.assay.core.run.StillBroken;
import dev.assay.core.run.SystemLabel;
import dev.assay.report.history.FaultEpisode;
import dev.assay.report.history.RecordedInput;
import dev.assay.report.history.ReportInput;
import dev.assay.report.history.RunHistory;
import dev.assay.report.text.Html;
import dev.assay.report.text.Wording;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The verdict in words, how sure it is, and the command that repeats the run. */
record VerdictSection(PageModel model) {
  void write(Html html) {
    stillBroken(html);
    Verdict verdict = model.input().verdict();
    boolean thin = model.input().thin();
    html.open("div", "class", "verdict " + verdict.word() + (thin ? " thin" : ""));
    VerdictBadge.large(html, verdict);
    html.open("div", "class", "verdict-words");
    html.open("h1");
    html.leaf("strong", Wording.title(verdict), "id", "verdict-word");
    html.text(" ").leaf("span", (thin ? "but coverage is thin; " : "") + headline(verdict)).close();
    html.leaf("p", model.input().reason(), "class", "reason");
    model.input().worthText().ifPresent(text -> html.leaf("p", text, "class", "worth"));
    if (verdict == Verdict.INVALID) {
      guarantees(html);
    }
    model.input().paceText().ifPresent(text -> html.leaf("p", text, "class", "pace"));
    CatchesUp.remark(model.input().history())
        .ifPresent(text -> html.leaf("p", text, "class", "worth"));
    String bug = model.input().spec().bug();
    if (!bug.isEmpty()) {
      html.leaf("p", "The seeded bug “" + bug + "” was enabled.", "class", "seeded");
    }
    html.close(2);
    facts(html);
    repeat(html);
  }

  private void stillBroken(Html html) {
    for (StillBroken each : model.input().stillBroken()) {
      html.open("div", "class", "still-broken", "role", "alert");
      html.open("p").leaf("b", "Still broken:").text(" " + each.text()).close();
      html.open("p").text("To heal it: ").leaf("code", each.heal()).close(2);
    }
  }

  /** Explains each violated guarantee, since its name alone may mean little to the reader. */
  private void guarantees(Html html) {
    for (String name : model.input().broken().stream().map(Guarantee::name).distinct().toList()) {
      String words = meaning(name);
      if (!words.isEmpty()) {
        html.open("p", "class", "promise").leaf("b", "Guarantee “" + name + "”:");
        html.text(" " + words + ".").close();
      }
    }
  }

  private String headline(Verdict verdict) {
    return switch (verdict) {
      case VALID -> held(model.input().guarantees());
      case INVALID -> broken(model.input().broken());
      case UNKNOWN -> "no violation was found, but the run is inconclusive";
    };
  }

  private static String held(List<Guarantee> all) {
    long untested = all.stream().filter(Guarantee::untested).count();
    long held = all.size() - untested;
    if (untested > 0) {
      return "%s held, and %d %s not tested"
          .formatted(Wording.count(held, "guarantee"), untested, untested == 1 ? "was" : "were");
    }
    return held == 1
        ? "the only checked guarantee held"
        : "all " + held + " checked guarantees held";
  }

  private static String broken(List<Guarantee> broken) {
    if (broken.isEmpty()) {
      return "a guarantee is violated";
    }
    List<String> names =
        broken.stream().map(guarantee -> "“" + guarantee.name() + "”").distinct().toList();
    String anomalies =
        broken.stream()
            .map(Guarantee::anomaly)
            .filter(anomaly -> !anomaly.isEmpty())
            .distinct()
            .collect(Collectors.joining(", "));
    return String.join(", ", names)
        + (names.size() == 1 ? " is violated" : " are violated")
        + (anomalies.isEmpty() ? "" : " (" + anomalies + ")");
  }

  private void facts(Html html) {
    RunHistory history = model.history();
    long proven = history.faults().stream().filter(FaultEpisode::proven).count();
    html.open("dl", "class", "facts");
    html.fact("Exit code", model.exitCode() + (history.interrupted() ? " (interrupted)" : ""));
    if (model.input().recorded()) {
      operations(html);
      Map<String, String> said = model.input().spec().settings();
      if (!said.containsKey(RecordedInput.TIMES)) {
        html.fact("Recorded over", Wording.lasting(history.end()));
      }
      said.forEach((heading, text) -> html.fact(heading, text));
    } else {
      html.fact("Seed", Long.toString(model.input().spec().seed()));
      operations(html);
      html.fact("Faults proven", proven + " of " + history.faults().size());
      if (!model.leaders().isEmpty()) {
        html.fact("Leaders seen", String.join(", ", model.leaders()));
      }
      html.fact("Ran for", Wording.lasting(history.end()));
    }
    SystemLabel system = model.input().system();
    if (!system.version().isEmpty()) {
      html.fact(system.name(), system.version());
    }
    version(html, "assay", "Assay");
    version(html, ReportInput.JUDGE, "Checked by Assay");
    html.close();
  }

  private void operations(Html html) {
    long failed = model.exercised().stream().mapToLong(kind -> kind.total().fail()).sum();
    String all = Wording.count(model.history().operations().size());
    html.fact("Operations", failed == 0 ? all : all + " (" + Wording.count(failed) + " failed)");
  }

  private void version(Html html, String name, String said) {
    String version = model.input().versions().get(name);
    if (version != null) {
      html.fact(said, version);
    }
  }

  private void repeat(Html html) {
    html.open("div", "class", "repeat");
    html.leaf("span", "Repeat this run", "class", "repeat-title");
    html.command(model.input().repeatCommand(), "id", "repeat-command", "tabindex", "0");
    html.leaf("button", "Copy", "type", "button", "id", "repeat-copy", "class", "waiting");
    html.close();
  }

  /** Explains a guarantee in a sentence without its full stop; empty for an unknown one. */
  private static String meaning(String guarantee) {
    return switch (guarantee) {
      case "linearizable" ->
          "the operations on each key take effect in a single order that respects real time";
      case "sequential" ->
          "each key's operations take effect in a single order that respects each session's order";
      case "session-order" ->
          "a session sees its own writes in order, and never sees an older state than before";
      case "durable" ->
          "every acknowledged write is present at the end, on every node, exactly once";
      case "append" ->
          "every acknowledged append is in the list, and all reads agree on the list's order";
      case "counter" -> "every increment is applied exactly once";
      case "queue" -> "every element is dequeued once, in order, and none is lost";
      case "converges" -> "reads may lag, but every acknowledged change is eventually visible";
      case "at-least-once" -> "every acknowledged element is delivered, perhaps repeatedly";
      case "unique-ids" -> "no id is generated twice";
      case "one-leader" -> "at most one node leads at any time";
      case "mutual-exclusion" -> "at most one client holds the lock at any time";
      case "fenced" -> "no write from an earlier epoch is accepted after one from a later epoch";
      case "configuration" ->
          "all clients see changes in one order, and none sees an older version after a newer one";
      case "watches" ->
          "a watcher is notified once of the next change, before it sees any later change";
      case "persistent-watches" ->
          "a connected session is notified once, and in order, of each change that it watches";
      case "lock-owned" -> "a client is granted a lock only if its key has owned the lock";
      case "ephemerals" -> "an ephemeral znode exists exactly as long as its session";
      case "membership" -> "a group lists only its live members";
      case "access" -> "a client can access or watch data only if the data's ACL allows it";
      case "barrier" -> "no client passes the barrier before all clients have reached it";
      case "ordered-log" -> "each sent message has one offset, and is polled in order";
      case "unique-names" -> "the names of sequential znodes are unique and increasing";
      case "atomic" -> "either all changes of a transaction are visible, or none";
      case "replicas-agree" -> "all nodes hold the same data after the same transaction";
      default -> meaningWithLeases(guarantee);
    };
  }

  private static String meaningWithLeases(String guarantee) {
    return switch (guarantee) {
      case "permits" -> "a semaphore never has more holders than permits";
      case "discovery" -> "a list has the live members, and soon loses the dead ones";
      case "cache" -> "a client's view never goes back, and catches up after the faults";
      case "lock-granted" -> "a free lock is granted to a client that waits for it";
      case "lease-kept" -> "without a fault, a holder keeps its lease";
      default -> meaningWithRevisions(guarantee);
    };
  }

  private static String meaningWithRevisions(String guarantee) {
    return switch (guarantee) {
      case "revisions" -> "revisions respect real time, and each read shows its revision's state";
      case "failed-writes" -> "a write that failed takes effect on no node";
      case "watch-range" ->
          "a watch receives only its own keys, and nothing before its start or after its end";
      case "watch-ordered" -> "a watch receives each event once, in the order of the revisions";
      case "watch-gapless" -> "a watch skips no change of its keys";
      case "watch-atomic" -> "all events of a revision arrive in one message";
      case "watch-resumable" -> "a watch can start at any revision that is still kept";
      case "watch-progress" -> "a progress notice follows all events that it covers";
      default -> meaningInEveryRun(guarantee);
    };
  }

  private static String meaningInEveryRun(String guarantee) {
    return switch (guarantee) {
      case "invariants" -> "the values that the nodes report obey the rules that the server claims";
      case "assertions" -> "no assertion in the server's own code fails";
      case "survives" -> "no node exits unless a fault causes it";
      case "recovers" -> "the system serves again soon after all faults are healed";
      case "progress" -> "a healthy majority keeps serving";
      case "exercised" ->
          "every operation type succeeded and every fault kind was proven to take effect";
      default -> "";
    };
  }
}
