package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.cluster.linux.Program;
import dev.assay.cluster.process.Sandbox;
import dev.assay.core.proc.ProcessTable;
import dev.assay.output.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The example workload, built outside the checkout as its README describes. */
@Tag("runs")
@Tag("slow")
final class OwnWorkloadIT {
  @TempDir private Path folder;

  private static void tool(String name, Object... arguments) {
    String[] words = Stream.of(arguments).map(String::valueOf).toArray(String[]::new);
    assertThat(ToolProvider.findFirst(name).orElseThrow().run(System.out, System.err, words))
        .isZero();
  }

  private void build(UnaryOperator<String> change) throws IOException {
    Path example = SourceTree.ofProject().root().resolve("examples/workload");
    for (String file : List.of("SwapWorkload.java", "store.py", "client.py")) {
      Files.copy(example.resolve(file), folder.resolve(file));
    }
    Path source = folder.resolve("SwapWorkload.java");
    assertThat(Files.readAllLines(source)).hasSizeLessThanOrEqualTo(80);
    Files.writeString(source, change.apply(Files.readString(source)));
    Path classes = folder.resolve("classes");
    try (Stream<Path> jars = Files.list(AssayProcess.distribution().resolve("lib"))) {
      tool(
          "javac",
          "-cp",
          String.join(":", jars.map(Path::toString).toList()),
          "-d",
          classes,
          source);
    }
    tool("jar", "cf", folder.resolve("swap.jar"), "-C", example, "META-INF", "-C", classes, ".");
  }

  /** Runs a command line in which a plus sign is a space within a word. */
  private void assay(int code, String line) throws IOException, InterruptedException {
    String[] words =
        Stream.of(line.split(" ")).map(word -> word.replace('+', ' ')).toArray(String[]::new);
    AssayProcess run = AssayProcess.run(folder, words);
    assertThat(run.exitCode()).as(run.out() + run.err()).isEqualTo(code);
  }

  @ParameterizedTest
  @ValueSource(strings = {"process", "namespace"})
  void aGeneratorThatNeverReturnsEndsTheRunWithItsStackAndLeavesNoProcess(String cluster)
      throws Exception {
    assumeTrue(Program.isThere("python3"), "needs python3");
    assumeTrue(cluster.equals("process") || Sandbox.here().lack().isEmpty(), "needs namespaces");
    String stall =
        "{ if (number == 5) new java.util.concurrent.Semaphore(0).acquireUninterruptibly();";
    String swap = "new Operation(\"swap\", \"slot\", number)";
    build(source -> source.replace(swap, stall + " return " + swap + "; }"));
    List<String> options = new ArrayList<>(AssayProcess.options());
    options.add("-Dassay.stallSeconds=5");
    String run = "run --plugin swap.jar --workload swap --nodes 1 --faults none --concurrency 2";
    List<String> words = new ArrayList<>(List.of(run.split(" ")));
    // The folder marks the processes. This client outlives the end of its input.
    words.addAll(List.of("--cluster", cluster, "--server", "exec python3 store.py " + folder));
    words.addAll(List.of("--client", "python3 client.py; sleep 100; : " + folder));

    AssayProcess ended =
        AssayProcess.await(
            folder, AssayProcess.begin(folder, options, words.toArray(String[]::new)));

    assertThat(ended.exitCode()).as(ended.err()).isEqualTo(ExitCode.INTERNAL);
    assertThat(ended.err()).contains("driver stalled in SwapWorkload.", "threads.txt");
    assertThat(folder.resolve("results/latest/threads.txt"))
        .content()
        .contains("assay-driver", "SwapWorkload");
    assertThat(folder.resolve("results/latest/log-times.tsv")).exists();
    assertThat(ProcessTable.all())
        .map(process -> String.join(" ", ProcessTable.command(process.pid())))
        .noneMatch(command -> command.contains(folder.toString()));
  }

  @Test
  void theStoreIsValidAndItsBugIsCaughtAgainOnlyWithThePlugin() throws Exception {
    assumeTrue(Program.isThere("python3"), "needs python3");
    build(source -> source);
    String run =
        "run --plugin swap.jar --workload swap --nodes 1 --faults none --time-limit 2s"
            + " --concurrency 4 --server exec+python3+store.py --client exec+python3+client.py";
    assay(ExitCode.USAGE, run.replace("exec+python3+client.py", "cat"));
    assay(ExitCode.VALID, run);
    assay(ExitCode.INVALID, run + " --set bug=early-read");
    assertThat(folder.resolve("results/latest/verdict.json")).content().contains("\"lost-update\"");
    assay(ExitCode.USAGE, "check results/latest");
    assay(ExitCode.NO_INPUT, "report results/latest");
    assay(ExitCode.INVALID, "check results/latest --plugin swap.jar");
    assay(ExitCode.INVALID, "report results/latest --plugin swap.jar");
  }
}
