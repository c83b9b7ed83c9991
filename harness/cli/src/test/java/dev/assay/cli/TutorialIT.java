package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.cluster.disk.NodeDisk;
import dev.assay.cluster.linux.Program;
import dev.assay.cluster.process.Sandbox;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Follows docs/tutorial as a reader does, block by block. A block that starts with {@code # FILE}
 * is saved, a {@code diff} block is applied to {@code store.py}, and the commands of a {@code sh}
 * block are run. Other blocks hold output, or commands that need root or take minutes.
 */
@Tag("runs")
@Execution(ExecutionMode.CONCURRENT)
@Order(2)
@Tag("slow")
final class TutorialIT {
  private static final Pattern BLOCK = Pattern.compile("(?sm)^```(\\w*)\n(.*?)^```$");
  private static final Pattern FILE = Pattern.compile("# (\\S+)\n");
  private static final Pattern VIOLATION = Pattern.compile("# exits with 1 \\((.+)\\)$");

  @TempDir private Path folder;
  @TempDir private Path installation;

  @BeforeEach
  void install() throws IOException {
    var _ = Checkout.create(installation);
  }

  @Test
  void theReferenceServerPassesAndFailsWithASeededBug() throws Exception {
    assertThat(follow("1-first-run.md")).containsExactly("valid", "durable: lost");
  }

  @Test
  void eachBugOfTheStoreIsFoundAndFixedAndThenTheCiScriptPasses() throws Exception {
    assumeNamespaces();
    assumeTrue(NodeDisk.lack(false).isEmpty(), NodeDisk.lack(false));
    assumeTrue(Program.isThere("python3"), "python3 is not installed");
    assertThat(follow("2-describe.md")).containsExactly("valid");
    assertThat(follow("3-two-bugs.md"))
        .containsExactly("linearizable", "valid", "durable: lost", "valid");
    assertThat(follow("4-explore.md"))
        .containsExactly("survives: node-exits", "survives: unprovoked-death", "valid");
    assertThat(follow("6-ci.md")).containsExactly("valid");
    assertThat(result("suite-*").resolve("junit.xml")).content().contains("register", "set");
  }

  @Test
  @Tag("release")
  void etcdPassesFromItsDescription() throws Exception {
    assumeNamespaces();
    assumeTrue(Program.isThere("etcd"), "etcd is not installed");
    assertThat(follow("5-etcd.md")).containsExactly("valid", "valid", "valid");
  }

  private static void assumeNamespaces() {
    assumeTrue(Sandbox.here().lack().isEmpty(), Sandbox.here().lack());
    assumeTrue(Program.isThere("iptables-restore"), "iptables is not installed");
  }

  /** Returns the result of each test that the chapter runs: "valid", or the violation. */
  private List<String> follow(String chapter) throws IOException, InterruptedException {
    List<String> results = new ArrayList<>();
    String page = DocPage.of("docs/tutorial/" + chapter).text();
    for (MatchResult block : BLOCK.matcher(page).results().toList()) {
      String text = block.group(2);
      Matcher file = FILE.matcher(text);
      if (file.lookingAt()) {
        Path path = folder.resolve(file.group(1));
        Files.createDirectories(path.resolveSibling("."));
        Files.writeString(path, text);
      } else if (block.group(1).equals("diff")) {
        edit(text);
      } else if (block.group(1).equals("sh")) {
        for (String command : text.replace("\\\n", "").lines().toList()) {
          String result = run(command);
          if (command.matches("(assay|sh) .*")) {
            results.add(result);
          }
        }
      }
    }
    return results;
  }

  private void edit(String diff) throws IOException {
    Path store = folder.resolve("store.py");
    String before = linesWithout("+", diff);
    String code = Files.readString(store);
    assertThat(code).containsOnlyOnce(before);
    Files.writeString(store, code.replace(before, linesWithout("-", diff)));
  }

  private static String linesWithout(String mark, String diff) {
    return diff.lines()
        .filter(line -> !line.startsWith(mark))
        .map(line -> line.substring(1) + "\n")
        .collect(Collectors.joining());
  }

  /** Runs a command, which must succeed unless its comment announces a violation. */
  private String run(String command) throws IOException, InterruptedException {
    Map<String, String> environment =
        Map.of(
            "PATH",
            installation + ":" + System.getenv("PATH"),
            "ASSAY_HOME",
            SourceTree.ofProject().root().toString());
    Checkout.Said said = Checkout.type(folder, command, environment);
    String transcript = command + "\n" + said.text();
    Matcher announced = VIOLATION.matcher(command);
    boolean fails = announced.find();
    assertThat(said.exitCode()).as("%s", transcript).isEqualTo(fails ? 1 : 0);
    if (!fails) {
      return "valid";
    }
    List<String> found = command.startsWith("assay explore") ? findings() : violations();
    String violation = announced.group(1);
    assertThat(found)
        .as("%s", transcript)
        .anyMatch(each -> each.equals(violation) || each.startsWith(violation + ": "));
    return violation;
  }

  /** Each as "guarantee: anomaly". */
  private List<String> violations() throws IOException {
    return json(folder.resolve("results/latest/verdict.json"))
        .path("guarantees")
        .valueStream()
        .filter(each -> each.path("verdict").asString().equals("invalid"))
        .map(each -> each.path("name").asString() + ": " + each.path("anomaly").asString())
        .toList();
  }

  /** Like {@link #violations}; the server's last message is cut off each finding's name. */
  private List<String> findings() throws IOException {
    return json(result("explore-*").resolve("explore.json"))
        .path("findings")
        .valueStream()
        .map(each -> each.path("name").asString().replaceFirst(" \\(.*", ""))
        .toList();
  }

  private static JsonNode json(Path file) throws IOException {
    return JsonMapper.shared().readTree(Files.readString(file));
  }

  private Path result(String glob) throws IOException {
    try (DirectoryStream<Path> found = Files.newDirectoryStream(folder.resolve("results"), glob)) {
      return found.iterator().next();
    }
  }
}
