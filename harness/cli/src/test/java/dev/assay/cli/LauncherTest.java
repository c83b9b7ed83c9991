package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import dev.assay.core.run.JvmFlags;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The launcher, with a JDK and a Maven that only note that they were called. */
class LauncherTest {
  private static final Duration LIMIT = Duration.ofSeconds(30);

  /** A run of it goes on until the file {@code end} exists, for a minute at most. */
  private static final String JAVA =
      """
      #!/bin/sh
      echo "$LC_ALL $*" >> "$HERE/java"
      if [ -e "$HERE/refuses" ]; then
        case "$*" in
          *"$(cat "$HERE/refuses")"*)
            echo "Picked up JAVA_TOOL_OPTIONS: -Dx=y" >&2
            echo "Error occurred during initialization of VM" >&2
            echo "It is too late." >&2
            exit 1 ;;
        esac
      fi
      case "$*" in
        *rehearsal*)
          for word; do
            case "$word" in -XX:AOTCacheOutput=*) touch "${word#*=}" ;; esac
          done ;;
        *"Main check violated") exit 1 ;;
        *"Main check crashes")
          for word; do
            case "$word" in -XX:ErrorFile=*) echo "no memory" > "${word#*=}" ;; esac
          done
          exit 1 ;;
        *"Main run"*)
          touch "$HERE/running-$$"
          for _ in $(seq 1200); do
            [ -e "$HERE/end" ] && exit 0
            sleep 0.05
          done
          exit 99 ;;
      esac
      """;

  private static final String MAVEN =
      """
      #!/bin/sh
      case "$0 $*" in
        *--version) echo "Apache Maven $(cat "$HERE/version")"; exit ;;
      esac
      echo "$0" >> "$HERE/builds"
      [ -e "$HERE/broken" ] && exit 1
      mkdir -p target/dist/lib
      """;

  @TempDir private Path folder;
  private Path home = Path.of("");
  private final List<Process> started = new ArrayList<>();

  @BeforeEach
  void aProjectToLaunch() throws IOException {
    home = Files.createDirectory(folder.resolve("project"));
    Path launcher = SourceTree.ofProject().root().resolve("assay");
    script(home.resolve("assay"), Files.readString(launcher));
    for (String module : List.of("reference-server", "harness", "nemesis", "workloads", "tools")) {
      Files.createDirectory(home.resolve(module));
    }
    for (String template : templates()) {
      Files.createDirectories(home.resolve(template));
    }
    Files.createDirectories(home.resolve(JvmFlagsTest.FILE).getParent());
    Files.copy(launcher.resolveSibling(JvmFlagsTest.FILE), home.resolve(JvmFlagsTest.FILE));
    Files.writeString(home.resolve("pom.xml"), "<project/>");
    script(folder.resolve("jdk/bin/java"), JAVA);
    script(folder.resolve("jdk/bin/javac"), "#!/bin/sh\n");
    Files.writeString(folder.resolve("jdk/release"), "JAVA_VERSION=\"25.0.1\"\n");
    script(folder.resolve("bin/mvn"), MAVEN);
    Files.writeString(folder.resolve("version"), "3.10.0");
  }

  @AfterEach
  void nothingGoesOn() {
    started.forEach(Process::destroyForcibly);
  }

  @Test
  void buildsMissingOrOutdatedArtifacts() throws IOException, InterruptedException {
    assertThat(exit(launch("check"))).isZero();
    assertThat(exit(launch("check"))).isZero();
    assertThat(builds()).isEqualTo(1);
    changeSource();
    assertThat(exit(launch("check"))).isZero();
    assertThat(builds()).isEqualTo(2);
  }

  @Test
  void anOlderMavenIsRefusedInOneLine() throws IOException, InterruptedException {
    Files.writeString(folder.resolve("version"), "3.9.11");
    assertThat(exit(launch("check"))).isEqualTo(75);
    assertThat(messages()).hasLineCount(1).contains("needs Maven 3.10 or later");
    assertThat(folder.resolve("builds")).doesNotExist();
    Files.writeString(folder.resolve("version"), "4.0.0");
    assertThat(exit(launch("check"))).isZero();
    assertThat(builds()).isEqualTo(1);
  }

  @Test
  void usingAnExampleCausesNoBuild() throws IOException, InterruptedException {
    assertThat(exit(launch("check"))).isZero();
    for (String file :
        List.of(
            "servers/a/assay.yaml",
            "mutants/a/assay.yaml",
            "raft-library/assay.yaml",
            "udp-raft/server",
            "workload/src/main/java/Mine.java",
            "described/results/run.json",
            "store/python/results/run.json")) {
      createNewerThanAnyBuild(home.resolve("examples").resolve(file));
    }
    assertThat(exit(launch("check"))).isZero();
    assertThat(builds()).isEqualTo(1);
  }

  @Test
  void aChangedTemplateCausesABuild() throws IOException, InterruptedException {
    assertThat(exit(launch("check"))).isZero();
    assertThat(templates()).isNotEmpty();
    for (String template : templates()) {
      int before = builds();
      Path file = home.resolve(template).resolve("assay.yaml");
      createNewerThanAnyBuild(file);
      assertThat(exit(launch("check"))).isZero();
      assertThat(builds()).as(template).isEqualTo(before + 1);
      Files.delete(file);
    }
  }

  /** The examples that the real build packs into the command's jar. */
  private static List<String> templates() throws IOException {
    String pom = Files.readString(SourceTree.ofProject().root().resolve("harness/cli/pom.xml"));
    return Pattern.compile("examples/[\\w-]+")
        .matcher(pom)
        .results()
        .map(MatchResult::group)
        .toList();
  }

  private static void createNewerThanAnyBuild(Path file) throws IOException {
    Files.createDirectories(file.getParent());
    Files.setLastModifiedTime(
        Files.createFile(file), FileTime.from(Instant.parse("2100-01-01T00:00:00Z")));
  }

  @Test
  void reportsAFailedBuildAndRebuildsTheNextTime() throws IOException, InterruptedException {
    Files.createFile(folder.resolve("broken"));
    assertThat(exit(launch("check"))).isEqualTo(70);
    assertThat(messages()).contains("assay: the build failed");
    Files.delete(folder.resolve("broken"));
    assertThat(exit(launch("check"))).isZero();
    assertThat(builds()).isEqualTo(2);
  }

  @Test
  void aCheckGetsTheHeapThatItIsAllowed() throws IOException, InterruptedException {
    assertThat(exit(launch("check", "--memory", "8g", "h.jsonl"))).isZero();
    assertThat(exit(launch("check", "--memory=3g", "h.jsonl"))).isZero();
    assertThat(exit(launch("check", "--memory", "512m", "h.jsonl"))).isZero();
    assertThat(Files.readAllLines(folder.resolve("java")))
        .filteredOn(line -> line.contains("Main check"))
        .map(line -> line.substring(line.indexOf("-Xmx"), line.indexOf(" -XX:+UseSerialGC")))
        .containsExactly("-Xmx8192m", "-Xmx3072m", "-Xmx2048m");
  }

  @Test
  void onlyAShortCheckGoesWithoutTheOptimisingCompiler() throws IOException, InterruptedException {
    String small = Files.write(folder.resolve("small"), new byte[2_500_000]).toString();
    assertThat(exit(launch("check", small))).isZero();
    assertThat(exit(launch("check", small, small))).isZero();
    assertThat(exit(launch("check", "--timeout", "5m", small))).isZero();
    assertThat(exit(launch("check", folder.toString()))).isZero();
    assertThat(Files.readAllLines(folder.resolve("java")))
        .filteredOn(line -> line.contains("Main check"))
        .allMatch(line -> line.contains("check.aot") && line.contains("MaxRAMPercentage=50"))
        .map(line -> line.contains("TieredStopAtLevel"))
        .containsExactly(true, false, false, false);
  }

  @Test
  void onlyALongSearchGetsTheOptimisingCompiler() throws IOException, InterruptedException {
    assertThat(exit(launch("explore"))).isZero();
    for (String budget : List.of("29m", "600s", "30m", "2h")) {
      assertThat(exit(launch("explore", "--time-budget=" + budget))).isZero();
    }
    assertThat(Files.readAllLines(folder.resolve("java")))
        .filteredOn(line -> line.contains("Main explore"))
        .map(line -> line.contains("TieredStopAtLevel"))
        .containsExactly(true, true, true, false, false);
  }

  @Test
  void aJvmStartFailureIsReportedWithItsReasonAndIsNotAViolation()
      throws IOException, InterruptedException {
    assertThat(exit(launch("check", "violated"))).isEqualTo(1);
    Files.writeString(folder.resolve("refuses"), "-Xmx9216m");
    assertThat(exit(launch("check", "--memory", "9g", "violated"))).isEqualTo(75);
    assertThat(messages()).contains("assay: Java does not start: It is too late.\n");
    assertThat(exit(launch("check", "violated"))).isEqualTo(1);
    Files.delete(folder.resolve("jdk/bin/java"));
    script(folder.resolve("jdk/bin/java"), "#!/nowhere/sh\n");
    assertThat(exit(launch("check", "violated"))).isEqualTo(75);
  }

  @Test
  void aJvmExitUnderAMemoryLimitIsNotAViolation() throws IOException, InterruptedException {
    String limited = "ulimit -v 8000000; exec project/assay ";
    assertThat(exit(begin(List.of("bash", "-c", limited + "check crashes")))).isEqualTo(70);
    assertThat(messages()).contains("assay: the JVM ran out of memory");
    assertThat(exit(begin(List.of("bash", "-c", limited + "check violated")))).isEqualTo(1);
    assertThat(exit(begin(List.of("bash", "-c", limited + "check")))).isZero();
  }

  @Test
  void terminatingTheLauncherTerminatesJavaUnderAMemoryLimit()
      throws IOException, InterruptedException {
    Process run = begin(List.of("bash", "-c", "ulimit -v 8000000; exec project/assay run"));
    await("the run goes on", () -> running() == 1);
    long java = Long.parseLong(list("running-").getFirst().substring("running-".length()));
    run.destroy();
    assertThat(exit(run)).isEqualTo(143);
    assertThat(ProcessHandle.of(java)).isEmpty();
  }

  @Test
  void anAotCacheThatPreventsStartupIsSkipped() throws IOException, InterruptedException {
    Files.writeString(folder.resolve("refuses"), "-XX:AOTCache=");
    Process run = launch("run");
    await("the run goes on", () -> running() == 1);
    Files.writeString(folder.resolve("end"), "");
    assertThat(exit(run)).isZero();
    assertThat(messages()).doesNotContain("late");
    assertThat(Files.readAllLines(folder.resolve("java")))
        .last(STRING)
        .contains("Main run")
        .doesNotContain("-XX:AOTCache=");
  }

  @Test
  void noAotCacheIsMadeOrUsedWithMachineCode() throws IOException, InterruptedException {
    Files.writeString(folder.resolve("end"), "");
    assertThat(exit(launch("run"))).isZero();
    assertThat(exit(launch("server"))).isZero();
    assertThat(Files.readAllLines(folder.resolve("java")))
        .filteredOn(call -> call.contains("-XX:AOTCache"))
        .anyMatch(call -> call.matches(".*AOTCacheOutput.*RunTraining.*"))
        .anyMatch(call -> call.matches(".*AOTCacheOutput.*ImageTraining.*"))
        .anyMatch(call -> call.matches(".*AOTCache=\\S*assay.aot.*"))
        .anyMatch(call -> call.matches(".*AOTCache=\\S*server.aot.*"))
        .allMatch(call -> call.contains("-XX:-AOTAdapterCaching -XX:-AOTStubCaching"));
  }

  @Test
  void theFlagsComeFromTheirFile() throws IOException, InterruptedException {
    Path file = home.resolve(JvmFlagsTest.FILE);
    Files.writeString(file, Files.readString(file) + "collector = -Da=b *\n");
    assertThat(exit(launch("server"))).isZero();
    assertThat(content("java").lines())
        .last(STRING)
        .contains(" -Da=b * ", String.join(" ", JvmFlags.of("portable", "trained")));
    Files.delete(file);
    assertThat(exit(launch("server"))).isEqualTo(75);
    assertThat(messages()).contains("assay: cannot read " + file);
  }

  @Test
  void worksInAnyFolderAndLocale() throws IOException, InterruptedException {
    String name = "$(printf 'it\\047s \\303\\234 \\346\\274\\242 [a] %%41')";
    shell("mkdir " + quoted(name) + " && mv project " + quoted(name));
    for (String locale : List.of("C", "C.UTF-8", "xx_XX.UTF-8")) {
      shell("LANG= LC_ALL=" + locale + " " + quoted(name) + "/project/assay check");
    }
    assertThat(builds()).isEqualTo(1);
    assertThat(Files.readString(folder.resolve("java"), StandardCharsets.ISO_8859_1).lines())
        .filteredOn(line -> line.endsWith("Main check"))
        .hasSize(3)
        .allMatch(line -> line.startsWith("C.UTF-8 "));
  }

  /** Within double quotes its words stay one. */
  private static String quoted(String name) {
    return '"' + name + '"';
  }

  @Test
  void passesOnHowItWasInvoked() throws IOException, InterruptedException {
    shell("project/assay check 1");
    shell("ln -s ../project/assay bin/tool; PATH=bin:$PATH bin/tool check 2");
    shell("PATH=$HERE/bin:$PATH tool check 3");
    shell("cd project && bash assay check 4");
    assertThat(Files.readAllLines(folder.resolve("java")))
        .filteredOn(line -> line.contains("Main check"))
        .map(line -> line.replaceAll(".*-Dassay.command=(\\S+) .* (\\d)", "$2 $1"))
        .containsExactly("1 project/assay", "2 tool", "3 tool", "4 ./assay");
  }

  /** Beside the project, as somebody who stands there. */
  private void shell(String command) throws IOException, InterruptedException {
    assertThat(exit(begin(List.of("bash", "-c", command)))).as(messages()).isZero();
  }

  @Test
  void nothingIsRebuiltDuringARun() throws IOException, InterruptedException {
    Process first = launch("run");
    await("the first run goes on", () -> running() == 1);
    Process second = launch("run");
    await("runs do not wait for each other", () -> running() == 2);
    changeSource();
    Process third = launch("check");
    await("a build waits", () -> messages().contains("assay: waiting for"));
    assertThat(builds()).isEqualTo(1);
    Files.writeString(folder.resolve("end"), "");
    assertThat(List.of(exit(first), exit(second), exit(third))).containsOnly(0);
    assertThat(builds()).isEqualTo(2);
  }

  private void changeSource() throws IOException {
    Path source = Files.createDirectories(home.resolve("harness/core/src/main"));
    Files.writeString(source.resolve("Changed.java"), "");
  }

  private Process launch(String... arguments) throws IOException {
    List<String> words = new ArrayList<>(List.of(home.resolve("assay").toString()));
    words.addAll(List.of(arguments));
    return begin(words);
  }

  private Process begin(List<String> words) throws IOException {
    ProcessBuilder builder = new ProcessBuilder(words).directory(folder.toFile());
    builder.environment().put("JAVA_HOME", folder.resolve("jdk").toString());
    builder.environment().put("HERE", folder.toString());
    builder.environment().merge("PATH", "/usr/bin", (old, _) -> folder.resolve("bin") + ":" + old);
    Path log = folder.resolve("log-" + started.size());
    Process process = builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
    started.add(process);
    return process;
  }

  private static int exit(Process process) throws InterruptedException {
    assertThat(process.waitFor(LIMIT.toSeconds(), TimeUnit.SECONDS)).isTrue();
    return process.exitValue();
  }

  private void await(String what, BooleanSupplier state) throws InterruptedException {
    long end = System.nanoTime() + LIMIT.toNanos();
    while (!state.getAsBoolean()) {
      assertThat(System.nanoTime() - end).as(what).isNegative();
      assertThat(started.getFirst().waitFor(10, TimeUnit.MILLISECONDS)).as(what).isFalse();
    }
  }

  private int builds() throws IOException {
    return Files.readAllLines(folder.resolve("builds")).size();
  }

  private int running() {
    return list("running-").size();
  }

  private String messages() {
    StringBuilder text = new StringBuilder();
    list("log-").forEach(log -> text.append(content(log)));
    return text.toString();
  }

  private List<String> list(String prefix) {
    String @Nullable [] names = folder.toFile().list((_, name) -> name.startsWith(prefix));
    return names == null ? List.of() : List.of(names);
  }

  private String content(String name) {
    try {
      return Files.readString(folder.resolve(name));
    } catch (IOException e) {
      throw new AssertionError(name, e);
    }
  }

  private static void script(Path file, String text) throws IOException {
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
    assertThat(file.toFile().setExecutable(true)).isTrue();
  }
}
