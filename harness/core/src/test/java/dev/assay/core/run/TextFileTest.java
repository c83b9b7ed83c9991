package dev.assay.core.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.assay.core.spi.ClientSecurity;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class TextFileTest {
  @TempDir private Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE"})
  void aByteOrderMarkIsNotPartOfAPassword(Charset charset) throws IOException {
    byte[] saved = (Character.toString(0xfeff) + "sésame\r\n").getBytes(charset);
    String file = Files.write(folder.resolve("password"), saved).toString();
    assertThat(ClientSecurity.read(Map.of("password-file", file)).password()).isEqualTo("sésame");
  }

  @Test
  void aReplacementCharacterThatTheUserWroteIsValidText() throws IOException {
    Path file = Files.writeString(folder.resolve("text"), Character.toString(0xfffd));
    assertThat(TextFile.read(file, 3).text()).isEqualTo(Character.toString(0xfffd));
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE"})
  void aWideEncodingNeedsAByteOrderMark(Charset charset) throws IOException {
    Path file = Files.writeString(folder.resolve("text"), "rate=5", charset);
    assertThatThrownBy(() -> TextFile.read(file, 100))
        .hasMessageEndingWith("without a byte order mark; save the file as UTF-8");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "a"})
  void aFileMayBeShorterThanAByteOrderMark(String text) throws IOException {
    Path file = Files.writeString(folder.resolve("text"), text);
    assertThat(TextFile.read(file, 3).text()).isEqualTo(text);
  }
}
