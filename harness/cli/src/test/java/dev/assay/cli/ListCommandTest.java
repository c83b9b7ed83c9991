package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.cli.compatibility.AssayCall;
import dev.assay.output.ExitCode;
import java.util.List;
import java.util.ResourceBundle;
import org.junit.jupiter.api.Test;

final class ListCommandTest extends EmptyDistribution {
  @Test
  void everyNameHasOneLineWithADescription() throws ReflectiveOperationException {
    for (String catalogue : ListCommand.CATALOGUES) {
      AssayCall call = AssayCall.of("list", catalogue);
      assertThat(call.exitCode()).isEqualTo(ExitCode.VALID);
      assertThat(call.out().lines()).isNotEmpty().allMatch(line -> line.matches("\\S+ {2,}\\S.*"));
      assertThat(call.out().lines().map(line -> line.split(" ", 2)[0]))
          .containsExactlyElementsOf(ListCommand.names(catalogue));
    }
  }

  @Test
  void everyDescriptionBelongsToAName() {
    for (String key : ResourceBundle.getBundle(CommandHelp.BUNDLE).keySet()) {
      List<String> parts = List.of(key.split("\\.", 3));
      if (parts.getFirst().equals("list")) {
        assertThat(ListCommand.names(parts.get(1))).contains(parts.get(2));
      }
    }
  }

  @Test
  void jsonHasOneObjectPerName() throws ReflectiveOperationException {
    assertThat(AssayCall.of("list", "faults", "--json").out().lines())
        .hasSameSizeAs(ListCommand.names("faults"))
        .contains("{\"name\":\"none\",\"description\":\"No faults\"}");
  }

  @Test
  void anUnknownOrMissingArgumentIsWrongUsage() throws ReflectiveOperationException {
    assertThat(AssayCall.of("list", "fault")).isEqualTo(new AssayCall(ExitCode.USAGE, ""));
    assertThat(AssayCall.of("list")).isEqualTo(new AssayCall(ExitCode.USAGE, ""));
    assertThat(AssayCall.of("list", "faults", "models").exitCode()).isEqualTo(ExitCode.USAGE);
  }
}
