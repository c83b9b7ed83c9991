package dev.assay.cli.ring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.cli.Main;
import dev.assay.output.ExitCode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** What the command says of rings that nobody runs. */
final class RingCommandTest {
  @TempDir private Path folder;

  private record Said(int exitCode, String out, String err) {}

  private static Said said(String... words) {
    PrintStream outBefore = System.out;
    PrintStream errBefore = System.err;
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    ByteArrayOutputStream err = new ByteArrayOutputStream();
    System.setOut(new PrintStream(out, true, StandardCharsets.UTF_8));
    System.setErr(new PrintStream(err, true, StandardCharsets.UTF_8));
    try {
      return new Said(
          Main.execute(words),
          out.toString(StandardCharsets.UTF_8),
          err.toString(StandardCharsets.UTF_8));
    } finally {
      System.setOut(outBefore);
      System.setErr(errBefore);
    }
  }

  private static void refused(int exitCode, String why, String... words) {
    Said said = said(words);
    assertThat(said.exitCode()).as(String.join(" ", words)).isEqualTo(exitCode);
    assertThat(said.out()).isEmpty();
    assertThat(said.err()).contains(why);
    assertThat(said.err().lines()).hasSize(1);
  }

  @Test
  void aJoinIsPreviewedWithThePathsItWouldMove() {
    Said said =
        said("ring", "--ensembles", "east,north,south,west", "--join", "new", "--path", "/key-0");
    assertThat(said.exitCode()).isEqualTo(ExitCode.VALID);
    assertThat(said.out())
        .startsWith("share of paths per ensemble (configuration version 1; weight 1 = 1024")
        .contains(" virtual nodes):\n  east")
        .contains("  east -> new ", "  west -> new ", "paths moved")
        .containsPattern("/key-0: east( -> new)?\n");
  }

  @Test
  void jsonOutputHasTheSameData() {
    Said said =
        said("ring", "--ensembles", "east,west=3", "--leave", "west", "--path", "/a/b,/", "--json");
    JsonNode all = JsonMapper.builder().build().readTree(said.out());
    assertThat(all.at("/ensembles/1/name").asString()).isEqualTo("west");
    assertThat(all.at("/ensembles/1/weight").asInt()).isEqualTo(3);
    double west = all.at("/ensembles/1/share").asDouble();
    assertThat(west).isBetween(0.7, 0.8);
    assertThat(all.at("/next/moved").asDouble()).isEqualTo(west);
    assertThat(all.at("/next/movements")).hasSize(1);
    assertThat(all.at("/owners/0/next").asString()).isEqualTo("east");
    assertThat(all.at("/owners/1/owner").asString()).isEqualTo("east");
  }

  @Test
  void aStoredViewIsRead() throws IOException {
    Path file = folder.resolve("view");
    Files.writeString(
        file, "ring 1\nversion 9\nvirtual-nodes 16\nensemble only weight 1 at 127.0.0.1:2181\n");
    assertThat(said("ring", "--view", file.toString()).out())
        .isEqualTo(
            "share of paths per ensemble (configuration version 9; weight 1 = 16 virtual"
                + " nodes):\n  only         100.00 %\n");
    Files.writeString(file, "ring 1\nversion 9\n");
    refused(ExitCode.NO_INPUT, "line 1 must be 'ring 1'", "ring", "--view", file.toString());
    refused(ExitCode.NO_INPUT, "it does not exist", "ring", "--view", folder + "/none");
  }

  @Test
  void wrongUsageIsReportedInOneLine() {
    refused(ExitCode.USAGE, "give exactly one of", "ring");
    refused(ExitCode.USAGE, "the name a", "ring", "--ensembles", "a,a");
    refused(ExitCode.USAGE, "'x' is not a weight", "ring", "--ensembles", "a=x");
    refused(ExitCode.USAGE, "invalid ensemble name 'b c'", "ring", "--ensembles", "a,b c");
    refused(ExitCode.USAGE, "no ensemble b", "ring", "--ensembles", "a", "--leave", "b");
    refused(ExitCode.USAGE, "it must begin with /", "ring", "--ensembles", "a", "--path", "x");
    refused(
        ExitCode.USAGE, "not both", "ring", "--ensembles", "a,b", "--leave", "b", "--join", "c");
    refused(ExitCode.USAGE, "be at least", "ring", "--ensembles", "a", "--virtual-nodes", "1");
    refused(ExitCode.USAGE, "give exactly one of", "ring", "--ensembles", "a", "--view", "file");
    refused(
        ExitCode.USAGE,
        "configuration sets the number of virtual nodes",
        "ring",
        "--view",
        "file",
        "--virtual-nodes",
        "8");
    refused(ExitCode.USAGE, "expected HOST:PORT", "ring", "--at", "here");
    refused(ExitCode.USAGE, "--port must be", "ring", "route", "--at", "a:1", "--port", "-1");
    refused(ExitCode.USAGE, "--sets must be", "ring", "measure", "--sets", "0");
  }

  @Test
  void aMeasurementIsRepeatedByItsSeedAndDrawn() throws IOException {
    Path plot = folder.resolve("plot.svg");
    String[] words = {
      "ring",
      "measure",
      "--seed",
      "5",
      "--sets",
      "3",
      "--paths",
      "2000",
      "--virtual-nodes",
      "8,256",
      "--json",
      "--plot",
      plot.toString()
    };
    Said first = said(words);
    assertThat(first.exitCode()).isEqualTo(ExitCode.VALID);
    assertThat(first.out().lines()).hasSize(2);
    assertThat(first.out()).contains("\"seed\":5", "\"virtualNodes\":256", "\"strayed\":0");
    assertThat(said(words).out()).isEqualTo(first.out());
    // A dot for each set, in both diagrams, for both numbers.
    assertThat(Files.readString(plot).split("<circle", -1)).hasSize(1 + 3 * 2 * 2);
  }
}
