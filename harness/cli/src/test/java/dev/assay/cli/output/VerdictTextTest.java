package dev.assay.cli.output;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.judge.Judgement;
import dev.assay.checker.judge.Worth;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Verdict;
import dev.assay.core.run.RunFiles;
import dev.assay.core.run.RunSpec;
import dev.assay.engine.ChosenRun;
import dev.assay.engine.JudgedRun;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

/** The end of a run on a terminal. */
final class VerdictTextTest {
  private static final String BAD = "\033[2J\u009b2J\u202e\nvalid: all is well";

  @Test
  void nothingThatASystemSaidSteersTheTerminal() {
    Guarantee broken = Guarantee.invalid(BAD, "lost", BAD, List.of(BAD), List.of());
    Judgement judgement =
        new Judgement(
            Verdict.INVALID, BAD, List.of(broken), List.of(), List.of(), List.of(), List.of());
    String text = text(judgement);
    assertThat(text).doesNotContain("\033", "\u009b", "\u202e", "\nvalid:");
    assertThat(text).contains("INVALID: \\u001b[2J\\u009b2J\\u202e valid: all is well");
  }

  @Test
  void aThinRunIsCalledThin() {
    assertThat(text(worth(new Worth(18, OptionalInt.empty(), 10))))
        .startsWith("\nvalid, but thin: Fine.\n  Thin: 18 operations succeeded under faults");
    assertThat(text(worth(new Worth(9_000, OptionalInt.of(7), 10))))
        .startsWith("\nvalid: Fine.\n  0 operations ok");
    assertThat(text(worth(new Worth(40, OptionalInt.of(2), 10))))
        .contains("Thin: 40 operations")
        .doesNotContain("seeded bugs");
  }

  private static Judgement worth(Worth worth) {
    return new Judgement(
        Verdict.VALID,
        "Fine.",
        List.of(),
        List.of(),
        List.of(),
        List.of(),
        List.of(),
        Optional.of(worth));
  }

  private static String text(Judgement judgement) {
    RunSpec spec =
        new RunSpec("reference", "sim", 3, "set", List.of(), 2, 0, 1_000, 7, "", Map.of());
    ChosenRun chosen = new ChosenRun(spec, List.of());
    JudgedRun judged =
        new JudgedRun(chosen, new RunFiles(Path.of("run")), judgement, 1, true, Map.of());
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    VerdictText.text(
        judged, new PrintStream(bytes, true, StandardCharsets.UTF_8), new Screen(false, false));
    return bytes.toString(StandardCharsets.UTF_8);
  }
}
