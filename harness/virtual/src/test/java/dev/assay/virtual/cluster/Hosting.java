package dev.assay.virtual.cluster;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.cluster.disk.DirectDisk;
import dev.assay.cluster.disk.NodeDisks;
import dev.assay.cluster.disk.PowerSwitch;
import dev.assay.cluster.linux.Program;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.run.RunFiles;
import dev.assay.core.run.Seed;
import dev.assay.core.run.Timing;
import dev.assay.core.spi.SystemUnderTest.Command;
import dev.assay.core.spi.SystemUnderTest.NodePlan;
import dev.assay.core.system.Bounds;
import dev.assay.virtual.io.Pipe;
import dev.assay.virtual.io.VirtualFile;
import dev.assay.virtual.kernel.Fingerprint;
import dev.assay.virtual.kernel.Gaps;
import dev.assay.virtual.kernel.Guest;
import dev.assay.virtual.kernel.Job;
import dev.assay.virtual.kernel.Kernel;
import dev.assay.virtual.linux.RootFolder;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Runs one shell script on a guest, in its data folder. */
final class Hosting {
  private static final long LIMIT_NANOS = Duration.ofDays(2).toNanos();

  private final Path folder;
  long seed = 1;
  boolean disk;
  String bounds = "";

  /** If positive, the script runs this often in turn, as a client program. */
  int clients;

  /** Unless empty, the disk loses its unsynced changes after the script, and this one runs. */
  String afterPowerLoss = "";

  byte[] expected = {};

  /** If not null, receives core files of the processes that outlive the script. */
  @Nullable Path cores;

  /** {@code halt} is empty unless the kernel has ended the run. */
  record Result(
      String output,
      int status,
      String halt,
      Fingerprint fingerprint,
      long nanos,
      List<Gaps.Met> gaps,
      Set<String> calls) {}

  Hosting(Path folder) {
    this.folder = folder;
  }

  static void assumeItWorks() {
    if (System.getenv("ASSAY_REQUIRE_NAMESPACES") == null || !Support.platform().isEmpty()) {
      assumeTrue(Support.lack().isEmpty(), Support.lack());
    }
    assumeTrue(Program.isThere("python3"), "python3 is not installed");
  }

  /** Each call has a new run folder. */
  Result run(String script) throws IOException {
    Path nodes = Files.createTempDirectory(folder, "run").resolve("nodes");
    Files.createDirectories(nodes.resolve("n1/data"));
    AtomicReference<Result> result = new AtomicReference<>();
    VirtualMachine machine = new VirtualMachine(Instant.now(), 0);
    machine.enter(() -> {
      try {
        result.set(run(machine, nodes, script));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    });
    RunFiles.delete(nodes.resolveSibling("tmp"));
    return Objects.requireNonNull(result.get());
  }

  private Result run(VirtualMachine machine, Path nodes, String script) throws IOException {
    Layout layout = new Layout(nodes, Layout.environment(), Optional.empty());
    Fingerprint fingerprint = new Fingerprint(expected);
    RootFolder root = layout.root(List.of(), Map.of(), List.of(script));
    Map<String, DirectDisk> direct = new TreeMap<>();
    Set<ActionKind> faults = disk ? Set.of(ActionKind.POWER_LOSS) : Set.of();
    try (var _ = NodeDisks.direct(faults, List.of(plan(nodes)), direct);
        Kernel kernel = kernel(machine, root, fingerprint);
        machine) {
      Shell shell = new Shell(machine, kernel, layout, new Output(), new StringBuilder());
      shell.output.retain();
      kernel.open(List.of(Layout.HELPERS, "n1"));
      kernel.onHalt(why -> shell.halt.append(why.reason()));
      direct.values().forEach(each -> kernel.mount("/assay/n1/data", each));
      Guest helpers = kernel.add(Layout.HELPERS, Layout.ip(1), Bounds.parse(""));
      Guest guest = kernel.add("n1", Layout.ip(11), Bounds.parse(bounds));
      int status = -1;
      for (int left = Math.max(1, clients); left > 0; left--) {
        status = shell.run(clients > 0 ? helpers : guest, script);
      }
      if (!afterPowerLoss.isEmpty()) {
        shell.losePower(guest, Objects.requireNonNull(direct.get("n1")));
        status = shell.run(guest, afterPowerLoss);
      }
      if (cores != null) {
        var _ = guest.writeCores(cores, root::real);
      }
      return shell.result(status, fingerprint);
    }
  }

  private Kernel kernel(VirtualMachine machine, RootFolder root, Fingerprint fingerprint) {
    Instant date = Instant.parse("2026-01-01T00:00:00Z");
    return new Kernel(
        machine.timeline,
        machine.fibers,
        root,
        fingerprint,
        new Seed(seed),
        machine.began(),
        date,
        Timing.USUAL);
  }

  private record Shell(
      VirtualMachine machine, Kernel kernel, Layout layout, Output output, StringBuilder halt) {
    int run(Guest guest, String script) throws IOException {
      Command command = layout.hosted(List.of("sh", "-c", script), Map.of());
      List<VirtualFile> streams = List.of(new Pipe().reader, output, output);
      return await(machine, kernel, machine.start(guest, command, "/assay/n1/data", streams), halt);
    }

    void losePower(Guest guest, DirectDisk disk) throws IOException {
      guest.powerOff();
      PowerSwitch.cut(disk);
      guest.powerOn();
      kernel.files.starting(guest, List.of());
    }

    Result result(int status, Fingerprint fingerprint) {
      String text = output.bytes.toString(StandardCharsets.UTF_8);
      long nanos = machine.timeline.now();
      return new Result(
          text, status, halt.toString(), fingerprint, nanos, kernel.gaps.all(), kernel.usedCalls());
    }
  }

  private static int await(VirtualMachine machine, Kernel kernel, Job job, StringBuilder halt) {
    BooleanSupplier over =
        () -> {
          kernel.check();
          return job.exit().isPresent() || !halt.isEmpty();
        };
    var _ = machine.timeline.runUntil(over, LIMIT_NANOS);
    return job.exit().orElse(-1);
  }

  private static NodePlan plan(Path nodes) {
    return new NodePlan(
        "n1", 1, nodes.resolve("n1"), 1, Map.of(), Map.of(), Map.of(), Map.of(), 0, Map.of());
  }

  private static final class Output extends VirtualFile {
    final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

    @Override
    public int readiness() {
      return OUT;
    }

    @Override
    public int write(byte[] more) {
      bytes.writeBytes(more);
      return more.length;
    }
  }
}
