package dev.assay.core.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SecretFilesTest {
  private static final SecretMask MASK = SecretMask.of(List.of("swördfish", "ok"));

  @TempDir private Path folder;

  @Test
  void aLogKeepsItsOffsetsAlsoIfASecretSpansTwoChunks() throws IOException {
    String start = ".".repeat(SecretFiles.CHUNK_BYTES - 4);
    Path log = Files.writeString(folder.resolve("log"), start + "swördfish token ok");
    assertThat(SecretFiles.mayHold(log, MASK)).isTrue();

    SecretFiles.mask(log, MASK);

    // Neither part of the secret has room for the word.
    assertThat(Files.readString(log).substring(start.length())).isEqualTo("********** token **");
    assertThat(SecretFiles.mayHold(log, MASK)).isFalse();
  }

  @Test
  void aMaskSaysWhatItIsIfItHasRoom() throws IOException {
    Path log = Files.writeString(folder.resolve("log"), "swördfish token ok");
    SecretFiles.mask(log, MASK);
    assertThat(log).hasContent("REDACTED** token **");
  }

  @Test
  void aFileToWhichALogIsLinkedStaysAsItIs() throws IOException {
    Path foreign = Files.writeString(folder.resolve("foreign"), "swördfish");
    SecretFiles.mask(Files.createSymbolicLink(folder.resolve("soft"), foreign), MASK);
    SecretFiles.mask(Files.createLink(folder.resolve("hard"), foreign), MASK);
    assertThat(Files.readString(foreign)).isEqualTo("swördfish");
  }
}
