package dev.assay.report.cause;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.zip.DeflaterOutputStream;
import org.junit.jupiter.api.Test;

final class MaskedPayloadTest {
  private static String shown(String text) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (OutputStream zlib = new DeflaterOutputStream(bytes)) {
      zlib.write(text.getBytes(StandardCharsets.UTF_8));
    }
    String compressed = bytes.toString(StandardCharsets.ISO_8859_1);
    return Payload.text(Payload.masked(compressed, each -> each.replace("tunafish", "***")));
  }

  @Test
  void aCompressedSecretIsDroppedAndOtherDataStays() throws IOException {
    assertThat(shown("password=tunafish")).isEqualTo("REDACTED");
    assertThat(shown("dinner=swordfish")).isEqualTo("zlib: dinner=swordfish");
  }
}
