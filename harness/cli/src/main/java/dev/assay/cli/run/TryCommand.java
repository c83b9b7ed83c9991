package dev.assay.cli.run;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryJson;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.History;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.history.Operations;
import dev.assay.checker.judge.LeaderSeen;
import dev.assay.cli.output.ExitCode;
import dev.assay.cli.output.Subcommand;
import dev.assay.cli.output.TerminalListener;
import dev.assay.cli.output.VerdictText;
import dev.assay.core.run.RunSpec;
import dev.assay.engine.NotStartedException;
import dev.assay.engine.RunResult;
import dev.assay.engine.TestDefinition;
import dev.assay.engine.UsageException;
import dev.assay.engine.define.RunRequest;
import dev.assay.engine.system.Descriptions;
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
import picocli.CommandLine.Option;

/** Checks that a description works, by a short and slow run of each workload. */
@Command(name = "try")
public final class TryCommand extends Subcommand {
  private static final Duration LENGTH = Duration.ofSeconds(3);
  private static final int CLIENTS = 3;
  private static final double RATE = 50;

  @Option(names = "--file", required = true)
  private Path file = Path.of("");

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
    RunSpec.Own own = RunSpec.Own.described(file.toString()).withPlugin(plugin);
    Description description =
        Descriptions.of(own).orElseThrow(() -> new UsageException("--file is empty"));
    RunRequest request = new RunRequest();
    request.own = own;
    request.cluster = cluster;
    request.settings = settings;
    request.workloads = workloads;
    request.faults = List.of(description.changesMembers() ? "membership" : "none");
    request.concurrency = CLIENTS;
    request.rate = RATE;
    request.timeLimit = LENGTH;
    List<Integer> codes = new ArrayList<>();
    for (TestDefinition test : request.tests()) {

      RunResult checked;
      try {
        checked = test.run(out, new TerminalListener());
      } catch (NotStartedException failed) {
        printHooks(out.resolve("latest"));
        throw failed;
      }
      print(checked);
      codes.add(ExitCode.of(checked.judgement().verdict()));
    }
    if (!description.actionNames().isEmpty()) {
      print("actions not tried (use \"run --faults action\")", description.actionNames());
    }
    return ExitCode.gravest(codes);
  }

  private void print(RunResult checked) throws IOException {
    printHooks(checked.files().folder());
    List<String> leaders = checked.judgement().leaders().stream().map(LeaderSeen::node).toList();
    print("leaders", leaders.isEmpty() ? List.of("no node was seen as leader") : leaders);
    printOperations(History.read(checked.files().history()).entries());
    VerdictText.print(checked, false);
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
}
