package dev.assay.cli;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.lang.ArchCondition;
import dev.assay.engine.backend.Backends;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The arrows between the modules, and those inside the server. A module may use what its arrows
 * lead to, directly or not, and nothing else of ours. What lives on a class path of its own
 * (harness/systems) holds its arrows in a test of its own.
 */
final class ArchitectureTest {
  private static final String OURS = "dev.assay..";
  private static final String SERVER = "dev.assay.server.";

  /** A module's folder, and its name: that of its package below dev.assay. */
  private static final Map<String, String> MODULES =
      Map.ofEntries(
          Map.entry("reference-server/server", "server"),
          Map.entry("reference-server/ring", "ring"),
          Map.entry("reference-server/simulator", "simulator"),
          Map.entry("harness/testbed", "testbed"),
          Map.entry("harness/output", "output"),
          Map.entry("harness/history", "history"),
          Map.entry("harness/generate", "generate"),
          Map.entry("harness/checker", "checker"),
          Map.entry("harness/core", "core"),
          Map.entry("harness/cluster", "cluster"),
          Map.entry("harness/virtual", "virtual"),
          Map.entry("harness/plugin", "plugin"),
          Map.entry("harness/report", "report"),
          Map.entry("harness/batch", "batch"),
          Map.entry("harness/suite", "suite"),
          Map.entry("harness/shrink", "shrink"),
          Map.entry("harness/search", "search"),
          Map.entry("tools", "tools"),
          Map.entry("harness/engine", "engine"),
          Map.entry("harness/junit", "junit"),
          Map.entry("harness/testcontainers", "testcontainers"),
          Map.entry("harness/cli", "cli"),
          Map.entry("nemesis", "nemesis"),
          Map.entry("workloads", "workloads"));

  /** The one package that is not named after its module, because the manual shows its classes. */
  private static final String HISTORY = "dev.assay.checker.history..";

  private static final String SYSTEMS = "harness/systems/";

  private static final Map<String, List<String>> ARROWS =
      Map.ofEntries(
          Map.entry("server", List.of()),
          Map.entry("ring", List.of("server")),
          Map.entry("history", List.of()),
          Map.entry("generate", List.of("history")),
          Map.entry("checker", List.of("history")),
          Map.entry("core", List.of("checker")),
          Map.entry("simulator", List.of("ring", "core")),
          Map.entry("nemesis", List.of("core")),
          Map.entry("workloads", List.of("core")),
          Map.entry("cluster", List.of("core")),
          Map.entry("virtual", List.of("cluster")),
          Map.entry("plugin", List.of("workloads")),
          Map.entry("report", List.of("core")),
          Map.entry("engine", List.of("workloads", "nemesis", "virtual", "report", "plugin")),
          Map.entry("batch", List.of("engine")),
          Map.entry("suite", List.of("batch")),
          Map.entry("shrink", List.of("batch")),
          Map.entry("search", List.of("shrink")),
          Map.entry("testbed", List.of("suite", "search", "simulator")),
          Map.entry("output", List.of("suite", "search")),
          Map.entry("tools", List.of("output", "testbed", "generate")),
          Map.entry("junit", List.of("engine")),
          Map.entry("testcontainers", List.of("junit")),
          Map.entry("cli", List.of("output", "testbed", "generate")));

  /** The server's core, which the simulator runs as it is. */
  private static final String[] CORE = {
    SERVER + "broadcast..",
    SERVER + "bug..",
    SERVER + "bytes..",
    SERVER + "client..",
    SERVER + "env..",
    SERVER + "log..",
    SERVER + "node..",
    SERVER + "paxos..",
    SERVER + "replication..",
    SERVER + "tree..",
    SERVER + "zab.."
  };

  private static final Map<String, JavaClasses> IMPORTED = new HashMap<>();

  private final SourceTree tree = SourceTree.ofProject();

  static Set<String> folders() {
    return new TreeSet<>(MODULES.keySet());
  }

  @Test
  void everyModuleDeclaresItsAllowedDependencies() {
    assertThat(
            tree.modules().stream()
                .filter(module -> !module.startsWith(SYSTEMS))
                .filter(module ->
                    Files.isDirectory(tree.root().resolve(module, "src", "main", "java"))))
        .containsExactlyInAnyOrderElementsOf(MODULES.keySet());
    assertThat(MODULES.values()).containsExactlyInAnyOrderElementsOf(ARROWS.keySet());
  }

  @ParameterizedTest
  @MethodSource("folders")
  void aModuleUsesOnlyItsAllowedDependencies(String folder) {
    String name = name(folder);
    DescribedPredicate<JavaClass> allowed = not(resideInAPackage(OURS));
    for (String used : reachable(name)) {
      allowed = allowed.or(partOf(used));
    }
    classes().should().onlyDependOnClassesThat(allowed).check(imported(folder));
  }

  @ParameterizedTest
  @MethodSource("folders")
  void aModuleStaysInItsPackage(String folder) {
    classes().should(ArchCondition.from(partOf(name(folder)))).check(imported(folder));
  }

  @Test
  void noFilesImportEachOtherInACircle() {
    ImportGraph graph = ImportGraph.ofMainFiles(tree);
    assertThat(graph.imports().get(Main.class.getName())).anyMatch(graph.imports()::containsKey);
    assertThat(graph.circles()).isEmpty();
  }

  /** The reference server's packages have their own rules, below. */
  @Test
  void noPackagesOfTheHarnessImportEachOtherInACircle() {
    Map<String, Set<String>> packages = ImportGraph.ofMainFiles(tree).ofPackages().imports();
    packages.keySet().removeIf(name -> name.matches("dev\\.assay\\.(server|testbed)\\b.*"));
    assertThat(packages.get("dev.assay.engine.define")).contains("dev.assay.engine.backend");
    assertThat(new ImportGraph(packages).circles()).isEmpty();
  }

  @Test
  void aCircleOfThreeImportsIsFound() {
    Map<String, Set<String>> imports =
        Map.of("a", Set.of("b"), "b", Set.of("c"), "c", Set.of("d"), "d", Set.of("b"));
    assertThat(new ImportGraph(new TreeMap<>(imports)).circles())
        .containsExactly(List.of("b", "c", "d"));
  }

  @Test
  void theServersStateMachineKnowsItsProtocolOnlyAsABroadcast() {
    noClasses()
        .that()
        .resideInAnyPackage(
            SERVER + "tree..", SERVER + "client..", SERVER + "broadcast..", SERVER + "node..")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(
            SERVER + "zab..", SERVER + "paxos..", SERVER + "replication..", SERVER + "log..")
        .check(server());
  }

  @Test
  void theServersProtocolKnowsNothingOfTheTree() {
    noClasses()
        .that()
        .resideInAnyPackage(
            SERVER + "zab..", SERVER + "paxos..", SERVER + "log..", SERVER + "broadcast..")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(SERVER + "tree..", SERVER + "client..", SERVER + "node..")
        .check(server());
  }

  @Test
  void theServerCoreDependsOnNeitherTheClientWireFormatNorIo() {
    noClasses()
        .that()
        .resideInAnyPackage(CORE)
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(SERVER + "wire..", SERVER + "runtime..", "io.netty..", "org.slf4j..")
        .check(server());
  }

  @Test
  void everyPackageOfTheServerIsOfTheCoreOrOutside() {
    classes()
        .should()
        .resideInAnyPackage(CORE)
        .orShould()
        .resideInAnyPackage(SERVER + "wire..", SERVER + "runtime..", "dev.assay.server")
        .check(server());
  }

  /** A mistake in a client's library that the server shared would cancel itself out. */
  @Test
  void theServerSharesNothingWithClientsButTheRecords() {
    classes()
        .should()
        .onlyDependOnClassesThat(
            not(resideInAPackage("org.apache.zookeeper.."))
                .or(
                    resideInAnyPackage(
                        "org.apache.zookeeper.data..", "org.apache.zookeeper.proto..")))
        .check(server());
  }

  /** {@code RecorderProcess} is a process of its own. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "harness/engine",
        "harness/batch",
        "harness/suite",
        "harness/shrink",
        "harness/search",
        "harness/testbed"
      })
  void runsDoNotDependOnTheCommandLine(String folder) {
    noClasses()
        .that()
        .doNotHaveFullyQualifiedName("dev.assay.engine.backend.RecorderProcess")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage("picocli..", "ch.qos.logback..")
        .orShould()
        .callMethod(System.class, "exit", int.class)
        .orShould()
        .accessField(System.class, "out")
        .orShould()
        .accessField(System.class, "err")
        .check(imported(folder));
  }

  @Test
  void theCodeThatExecutesARunLooksUpNothingByName() {
    DescribedPredicate<JavaClass> edge =
        resideInAnyPackage(
                "dev.assay.engine.define..",
                "dev.assay.engine.system..",
                "dev.assay.engine.workload..")
            .or(JavaClass.Predicates.belongToAnyOf(Backends.class));
    noClasses()
        .that(not(edge))
        .should()
        .dependOnClassesThat(edge)
        .check(imported("harness/engine"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "harness/core",
        "harness/engine",
        "harness/batch",
        "harness/suite",
        "harness/shrink",
        "harness/search"
      })
  void theHarnessBuildsWithoutTheReferenceServer(String folder) {
    assertThat(tree.lines(Path.of(folder, "pom.xml")))
        .noneMatch(Pattern.compile("assay-(server|ring|simulator|testbed)").asPredicate());
  }

  /** Poms decide what a module's code and tests can use. */
  @Test
  void theReferenceServerDependsOnlyOnTheInterfacesOfTheHarness() {
    Pattern artifact = Pattern.compile("<artifactId>assay-(.*)</artifactId>");
    List<String> used =
        tree.modules().stream()
            .filter(module -> module.startsWith("reference-server/"))
            .flatMap(module -> tree.lines(Path.of(module, "pom.xml")).stream())
            .flatMap(line -> artifact.matcher(line).results())
            .map(found -> found.group(1))
            .toList();
    assertThat(used)
        .contains("core")
        .isSubsetOf("history", "checker", "core", "server", "ring", "simulator", "conformance");
  }

  /** Other differences belong into the backend. */
  @Test
  void atMostThreeFilesAskWhetherARunIsSimulated() {
    String name = "(\"sim\"|SimulatorBackend.NAME)";
    Pattern question =
        Pattern.compile(
            String.join(
                "|",
                "(\\.|::)deterministic\\b",
                "boolean (is)?[sS]imulated",
                "instanceof (SimulatorBackend|\\S*InMemory)",
                "(equals\\(|case )" + name,
                name + "\\.equals"));
    assertThat(tree.ending(".java"))
        .filteredOn(file -> file.toString().contains("/src/main/"))
        .filteredOn(file -> tree.lines(file).stream().anyMatch(question.asPredicate()))
        .hasSizeBetween(1, 3);
  }

  private JavaClasses server() {
    return imported("reference-server/server");
  }

  private JavaClasses imported(String folder) {
    JavaClasses classes =
        IMPORTED.computeIfAbsent(
            folder,
            _ ->
                new ClassFileImporter()
                    .importPath(tree.root().resolve(folder).resolve("target/classes")));
    assertThat(classes).as("the classes of %s", folder).hasSizeGreaterThan(1);
    return classes;
  }

  private static String name(String folder) {
    return String.valueOf(MODULES.get(folder));
  }

  private static DescribedPredicate<JavaClass> partOf(String name) {
    DescribedPredicate<JavaClass> named = resideInAPackage("dev.assay." + name + "..");
    return name.equals("history")
        ? named.or(resideInAPackage(HISTORY))
        : named.and(not(resideInAPackage(HISTORY)));
  }

  private static Set<String> reachable(String name) {
    Set<String> all = new TreeSet<>();
    Deque<String> open = new ArrayDeque<>(List.of(name));
    while (!open.isEmpty()) {
      String next = open.remove();
      if (all.add(next)) {
        open.addAll(ARROWS.getOrDefault(next, List.of()));
      }
    }
    return all;
  }
}
