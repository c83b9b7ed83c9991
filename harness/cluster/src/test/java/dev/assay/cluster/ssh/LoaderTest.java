package dev.assay.cluster.ssh;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LoaderTest {
  @TempDir private Path bundle;

  private Path write(String folder, String content) throws IOException {
    Path file = Files.createDirectories(bundle.resolve(folder)).resolve("server");
    assertThat(Files.writeString(file, content, ISO_8859_1).toFile().setExecutable(true)).isTrue();
    return file;
  }

  private static String program() throws IOException {
    return Files.readString(Path.of("/bin/sh"), ISO_8859_1);
  }

  @Test
  void aProgramOfThisMachineAndAScriptLackNothing() throws Exception {
    assertThat(Loader.missing(write("bin", program()))).isEmpty();
    assertThat(Loader.missing(write("bin", "#!/bin/sh\n"))).isEmpty();
  }

  @Test
  void aProgramForANewerCLibraryIsFoundBehindItsWrapper() throws Exception {
    var _ = write("real", program().replace("GLIBC_2.", "GLIBC_9."));
    assertThat(Loader.missing(write("bin", "#!/bin/sh\n"))).startsWith("GLIBC_9.");
  }
}
