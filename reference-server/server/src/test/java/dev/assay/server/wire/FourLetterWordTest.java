package dev.assay.server.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class FourLetterWordTest {
  @Test
  void isRecognisedByItsLetters() {
    assertThat(FourLetterWord.of(bytes("srvr"))).contains(FourLetterWord.SRVR);
    assertThat(FourLetterWord.of(bytes("ruok"))).contains(FourLetterWord.RUOK);
    assertThat(FourLetterWord.of(bytes("kill"))).isEmpty();
  }

  @Test
  void isNeverTheLengthOfAFrame() {
    for (FourLetterWord word : FourLetterWord.values()) {
      assertThat(bytes(word.letters())).isGreaterThan(64 << 20);
    }
  }

  @Test
  void someAreAnsweredWithoutAWhitelist() {
    assertThat(FourLetterWord.allowed(Optional.empty(), false))
        .containsExactlyInAnyOrder(FourLetterWord.SRVR, FourLetterWord.RUOK);
    assertThat(FourLetterWord.allowed(Optional.of("stat"), true))
        .containsExactlyInAnyOrder(FourLetterWord.SRVR, FourLetterWord.STAT, FourLetterWord.ISRO);
  }

  @Test
  void aWhitelistMayContainUnknownWords() {
    assertThat(FourLetterWord.allowed(Optional.of(" foo bar,,, :.,@#$%^&*() , , mntr,  "), false))
        .containsExactlyInAnyOrder(FourLetterWord.SRVR, FourLetterWord.MNTR);
    assertThat(FourLetterWord.allowed(Optional.of("stat, *"), false))
        .containsExactlyInAnyOrder(FourLetterWord.values());
  }

  private static int bytes(String word) {
    return ByteBuffer.wrap(word.getBytes(StandardCharsets.US_ASCII)).getInt();
  }
}
