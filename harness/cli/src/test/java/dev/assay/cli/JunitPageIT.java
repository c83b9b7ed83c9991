package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.io.TempDir;

/**
 * Does what the pages on JUnit, Testcontainers and the library say, in a fresh folder, with the
 * code that stands there.
 */
@Tag("release")
class JunitPageIT {
  /** Where the page says that the test lies. */
  private static final Pattern PLACE = Pattern.compile("`(own/src/test/java/[\\w/]+\\.java)`");

  private static final Pattern DEPENDENCIES =
      Pattern.compile("(?s) *<dependencies>.*</dependencies>\n");

  @TempDir Path folder;

  @Test
  void itsTestRunsAndFailsWithTheCounterexampleOfTheSeededBug() throws Exception {
    DocPage page = DocPage.of("docs/guides/junit.md");
    assertThat(page.text()).contains("`./assay init own`");
    AssayProcess init = AssayProcess.run(folder, "init", "own");
    assertThat(init.exitCode()).as(init.err()).isZero();

    Path pom = folder.resolve("own/pom.xml");
    String dependencies = Matcher.quoteReplacement(page.block("xml", "<dependencies>"));
    Files.writeString(pom, DEPENDENCIES.matcher(Files.readString(pom)).replaceFirst(dependencies));

    Matcher place = PLACE.matcher(page.text());
    assertThat(place.find()).isTrue();
    Path test = folder.resolve(place.group(1));
    Files.createDirectories(test.resolveSibling(""));
    Files.writeString(test, page.block("java", "package own;"));

    String option = LocalRepository.create(folder).options();
    String mvn = page.block("", "cd own && mvn test");
    String said = Checkout.type(folder, mvn, Map.of("MAVEN_OPTS", option)).text();
    List<String> results = said.lines().filter(line -> line.contains("Tests run: 3, ")).toList();
    assertThat(results).as(said).isNotEmpty();
    assertThat(results.getLast()).as(said).contains("Failures: 1, Errors: 0, Skipped: 0");
    assertThat(said)
        .contains("HttpRegistersTest.neverAnswersFromThePast()[1] INVALID: Not linearizable")
        .contains("  linearizable\n      Let ", "  report: " + folder.toRealPath().resolve("own"))
        .contains("again:  mvn test -Dtest='own.HttpRegistersTest#neverAnswersFromThePast'");
  }

  /** Runs Maven in a project of nothing but the BOM, a page's dependencies and one class of it. */
  private String built(DocPage page, String file, String source, String commands) throws Exception {
    String pom =
        Files.readString(SourceTree.ofProject().root().resolve("examples/own-server/pom.xml"));
    String dependencies =
        DocPage.of("docs/install.md").block("xml", "assay-bom")
            + page.block("xml", "<dependencies>");
    Files.writeString(
        folder.resolve("pom.xml"), DEPENDENCIES.matcher(pom).replaceFirst(dependencies));
    Files.createDirectories(folder.resolve(file).resolveSibling(""));
    Files.writeString(folder.resolve(file), page.block("java", source));
    Checkout.Said said =
        Checkout.type(
            folder,
            commands,
            Map.of(
                "MAVEN_OPTS",
                "-XX:TieredStopAtLevel=1 " + LocalRepository.create(folder).options(),
                "JAVA_HOME",
                System.getProperty("java.home"),
                "TESTCONTAINERS_RYUK_DISABLED",
                "true",
                "TESTCONTAINERS_CHECKS_DISABLE",
                "true",
                "TESTCONTAINERS_HOST_OVERRIDE",
                "127.0.0.1"));
    assertThat(said.exitCode()).as(said.text()).isZero();
    return said.text();
  }

  @Test
  @EnabledIfEnvironmentVariable(named = "ASSAY_REQUIRE_DOCKER", matches = "1")
  void theDocumentedContainersGetFaultsAndAreChecked() throws Exception {
    assertThat(
            built(
                DocPage.of("docs/guides/testcontainers.md"),
                "src/test/java/ClusterTest.java",
                "class ClusterTest",
                "mvn -B test"))
        .contains("Tests run: 1, Failures: 0, Errors: 0, Skipped: 0", "valid: seed");
  }

  @Test
  void theLibraryExamplePrintsTheDocumentedOutput() throws Exception {
    DocPage page = DocPage.of("docs/guides/check.md");
    assertThat(built(page, "src/main/java/Tickets.java", "class Tickets", page.block("", "mvn ")))
        .contains(page.block("", "INVALID"));
  }
}
