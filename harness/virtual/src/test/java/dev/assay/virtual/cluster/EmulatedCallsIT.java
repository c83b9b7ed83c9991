package dev.assay.virtual.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.assay.cluster.linux.Program;
import dev.assay.virtual.kernel.Gaps;
import dev.assay.virtual.kernel.Kernel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Each program in {@code calls} must print the same on the real kernel and on the emulated one.
 * {@code -Dassay.only=PATTERN} selects some programs.
 */
@Tag("runs")
class EmulatedCallsIT {
  private static final Path PROGRAMS = Path.of("src/test/resources/calls").toAbsolutePath();
  private static final Pattern ERROR = Pattern.compile("(?m)^(\\w+): E[A-Z0-9]+$");
  private static final String ONLY = System.getProperty("assay.only", "");

  /** These calls cannot fail, or a test cannot make them. */
  private static final Set<String> INFALLIBLE =
      Set.of(
          "alarm",
          "exit",
          "exit_group",
          "fork",
          "getpid",
          "sched_yield",
          "set_tid_address",
          "sync",
          "vfork");

  @TempDir Path folder;

  private final Set<String> used = new TreeSet<>();
  private final Set<String> failed = new TreeSet<>(INFALLIBLE);

  @TestFactory
  List<DynamicTest> theEmulationAgreesWithTheRealKernel() throws IOException {
    Hosting.assumeItWorks();
    List<DynamicTest> tests = new ArrayList<>();
    try (Stream<Path> files = Files.list(PROGRAMS)) {
      for (Path file : files.sorted().toList()) {
        String name = PROGRAMS.relativize(file).toString();
        if (name.matches("(?!common).*\\.py") && Pattern.compile(ONLY).matcher(name).find()) {
          tests.add(dynamicTest(name, () -> compare(file)));
        }
      }
    }
    if (ONLY.isEmpty()) {
      tests.add(dynamicTest("every handler is compared, with an error case", this::checkCoverage));
    }
    return tests;
  }

  private void compare(Path program) throws IOException, InterruptedException {
    String script = "exec python3 -B " + program;
    Path real = Files.createTempDirectory(folder, "real");
    String expected = Program.run("", List.of("sh", "-c", "cd " + real + " && " + script)).strip();
    assertThat(expected).endsWith("end");
    compare(script, expected, false);
    if (Files.readString(program).contains("Runs on a disk with a crash model too.")) {
      compare(script, expected, true);
    }
    ERROR.matcher(expected).results().forEach(line -> failed.add(line.group(1)));
  }

  private void compare(String script, String expected, boolean disk) throws IOException {
    Hosting hosting = new Hosting(folder);
    hosting.disk = disk;
    Hosting.Result result = hosting.run(script);
    assertThat(result.halt()).as(result.output()).isEmpty();
    assertThat(result.output().strip().lines())
        .as(disk ? "on a disk with a crash model" : "in a plain folder")
        .containsExactlyElementsOf(expected.lines().toList());
    assertThat(result.gaps()).allMatch(Gaps.Met::alsoOnLinux);
    used.addAll(result.calls());
  }

  private void checkCoverage() {
    Set<String> untested = new TreeSet<>(Kernel.emulatedCalls());
    untested.removeIf(call -> used.contains(call) && failed.contains(call));
    // Only the guests of an image get these, and no real kernel answers alike.
    untested.removeIf(call -> call.matches("get(e|res)?[ug]id|set(re|res)?[ug]id|setgroups"));
    assertThat(untested).as("system calls that need a case with fails()").isEmpty();
  }
}
