package dev.assay.cli.run;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryJson;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.History;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.history.Operations;
import dev.assay.checker.history.Voters;
import dev.assay.checker.invariant.ClaimedInvariants;
import dev.assay.checker.invariant.Positions;
import dev.assay.checker.judge.LeaderSeen;
import dev.assay.checker.run.FaultTally;
import dev.assay.checker.run.Joins;
import dev.assay.core.run.RunSpec;
import dev.assay.engine.NotStartedException;
import dev.assay.engine.RunOption;
import dev.assay.engine.RunResult;
import dev.assay.engine.TestDefinition;
import dev.assay.engine.UsageException;
import dev.assay.engine.define.RunRequest;
import dev.assay.engine.system.Descriptions;
import dev.assay.history.fault.ActionNames;
import dev.assay.output.ExitCode;
import dev.assay.output.Subcommand;
import dev.assay.output.TerminalListener;
import dev.assay.output.VerdictText;
import dev.assay.plugin.description.DescribedSystem;
import dev.assay.plugin.description.Description;
import dev.assay.report.text.TerminalText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Checks that a description works, by a short and slow run of each workload. */
@Command(name = "try")
public final class TryCommand extends Subcommand {
  private static final Duration LENGTH = Duration.ofSeconds(3);
  private static final Duration PER_ACTION = Duration.ofSeconds(2);
  private static final int CLIENTS = 3;
  private static final double RATE = 50;

  @Mixin private DescriptionOption described = new DescriptionOption();

  @Option(names = "--cluster")
  private @Nullable String cluster;

  @Option(names = "--workload", split = ",")
  private List<String> workloads = List.of();

  @Option(names = "--plugin", paramLabel = "JAR", descriptionKey = "workload-plugin")
  private String plugin = "";

  @Option(names = "--set")
  private Map<String, String> settings = Map.of();

  @Option(names = "--out", paramLabel = "DIR")
  private Path out = Path.of("results");

  @Override
  public Integer call() throws IOException, InterruptedException {
    Path file = described.file();
    if (file == null) {
      throw new UsageException("no description was given: pass FILE or --file FILE");
    }
    RunSpec.Own own = RunSpec.Own.described(file.toString()).withPlugin(plugin);
    Description description =
        Descriptions.of(own).orElseThrow(() -> new UsageException("--file is empty"));
    List<String> actions = description.actionNames().stream().map(ActionNames::kind).toList();
    List<TestDefinition> tests = new ArrayList<>();
    if (description.changesMembers() || actions.isEmpty()) {
      tests.addAll(tests(own, List.of(description.changesMembers() ? "membership" : "none")));
    }
    if (!actions.isEmpty()) {
      // They get a run of their own, because a node that is being removed may well refuse.
      List<TestDefinition> acting = tests(own, actions);
      tests.addAll(tests.isEmpty() ? acting : acting.subList(0, 1));
    }
    boolean ofServer = !tests.getFirst().system().server().lease().ofClient();
    List<RunResult> results = new ArrayList<>();
    for (TestDefinition test : tests) {
      RunResult checked;
      try {
        checked = test.run(out, new ShortRunListener());
      } catch (NotStartedException failed) {
        printHooks(out.resolve("latest"));
        throw failed;
      }
      print(checked, description, ofServer);
      results.add(checked);
    }
    if (ofServer) {
      print("snapshots", new SnapshotProbe(request(own), out).lines(tests.getFirst(), results));
    }
    return ExitCode.gravest(
        results.stream().map(each -> ExitCode.of(each.judgement().verdict())).toList());
  }

  private RunRequest request(RunSpec.Own own) {
    RunRequest request = new RunRequest();
    request.own = own;
    request.set(RunOption.CLUSTER, cluster);
    request.set(RunOption.SETTINGS, settings);
    return request;
  }

  /** One run for each workload. */
  private List<TestDefinition> tests(RunSpec.Own own, List<String> faults) throws IOException {
    RunRequest request = request(own);
    request.workloads = workloads;
    request.faults = faults;
    request.set(RunOption.CONCURRENCY, CLIENTS);
    request.set(RunOption.RATE, RATE);
    request.set(RunOption.TIME_LIMIT, LENGTH.plus(PER_ACTION.multipliedBy(faults.size() - 1L)));
    return request.tests();
  }

  /** A test of a client library needs no leader among the servers. */
  private void print(RunResult checked, Description description, boolean ofServer)
      throws IOException {
    printHooks(checked.files().folder());
    List<String> leaders = checked.judgement().leaders().stream().map(LeaderSeen::node).toList();
    if (ofServer) {
      print("leaders", leaders.isEmpty() ? List.of("no node was seen as leader") : leaders);
    }
    List<Entry> history = History.read(checked.files().history()).entries();
    printOperations(history);
    printActions(checked.judgement().faults());
    if (!Voters.othersAtEnd(history).isEmpty()) {
      print("non-voters", Voters.othersAtEnd(history));
    }
    printSuggestion(history);
    printJoinOrder(Joins.in(history), description.joinsAfterStart());
    VerdictText.printTried(checked);
  }

  private static void printSuggestion(List<Entry> history) {
    Positions positions = Positions.in(history).orElse(null);
    if (positions != null
        && positions.byNode().size() > 1
        && ClaimedInvariants.in(history).catchesUp().isEmpty()) {
      print(
          "suggestion",
          List.of(
              "the nodes report %s. If it is their position in one shared log, this claim finds"
                  .formatted(positions.name()),
              "a replica that stays behind (docs/reference/invariants.md):",
              "claims: {invariants: {%s: %s}}"
                  .formatted(ClaimedInvariants.CATCHES_UP, positions.name())));
    }
  }

  private static void printJoinOrder(Joins joins, boolean afterStart) {
    if (afterStart && joins.anyFailed()) {
      print(
          "join",
          List.of(
              "the new node exited or did not join; if it must be added before it starts, remove"
                  + " after-start: true from the hook join"));
    } else if (!afterStart && joins.late() > 0) {
      print(
          "join",
          List.of(
              ("it failed for %d s, and worked once the new node ran; write"
                      + " hooks: {join: {run: COMMAND, after-start: true}}")
                  .formatted(Joins.FALLBACK.toSeconds())));
    }
  }

  private static void printActions(List<FaultTally> faults) {
    List<String> lines =
        faults.stream()
            .filter(each -> ActionNames.isAction(each.kind()))
            .map(each ->
                "%s: %d of %d succeeded"
                    .formatted(ActionNames.name(each.kind()), each.proven(), each.asked()))
            .toList();
    if (!lines.isEmpty()) {
      print("actions", lines);
    }
  }

  private static void printHooks(Path run) throws IOException {
    Path log = run.resolve(DescribedSystem.HOOKS_LOG);
    print("hooks", Files.exists(log) ? Files.readAllLines(log) : List.of("no hook was called"));
  }

  /** The first operation of each kind and outcome. */
  private static void printOperations(List<Entry> history) {
    Map<String, String> first = new TreeMap<>();
    for (OperationRecord operation : Operations.ofClients(history)) {
      Entry asked = operation.invoke();
      Entry end = operation.completion() == null ? asked : operation.completion();
      Object result = end.type() == EntryType.OK ? end.value() : end.error();
      first.putIfAbsent(
          asked.f() + " " + operation.outcome(),
          "%s: %s%s%s -> %s%.200s"
              .formatted(
                  asked.node(),
                  asked.f(),
                  asked.key() == null ? "" : " " + asked.key(),
                  shown(asked.value()),
                  operation.outcome().word(),
                  shown(result)));
    }
    print("operations", List.copyOf(first.values()));
  }

  private static String shown(@Nullable Object value) {
    return value == null ? "" : " " + EntryJson.valueText(value);
  }

  private static void print(String title, List<String> lines) {
    System.out.println(title + ":");
    lines.forEach(line -> System.out.println("  " + TerminalText.line(line)));
  }

  /** Omits the advice to run for longer, since the user cannot choose the length. */
  private static final class ShortRunListener extends TerminalListener {
    @Override
    public void tooShort(String line) {}
  }
}
