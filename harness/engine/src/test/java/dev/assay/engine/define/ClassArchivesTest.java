package dev.assay.engine.define;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.assay.core.run.RunSpec;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClassArchivesTest {
  @Test
  void theTrainingOfASingleNodeHasRivalsForItsLock(@TempDir Path out) {
    ClassArchives archives =
        new ClassArchives(
            () -> false,
            run -> {
              throw new IOException(run.spec().concurrency() + " clients");
            });
    RunSpec alone = RunRequest.DEFAULTS.withNodes(1).withWorkload("lock");
    assertThatThrownBy(() -> archives.train(alone, out, _ -> {})).hasMessage("2 clients");
  }
}
