package dev.assay.virtual.linux;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A machine has only one kind of processor, so the others' areas are made up. */
final class XsaveAreaTest {
  private static byte[] area(int bytes, long features) {
    ByteBuffer area = Bytes.buffer(bytes);
    for (int at = 0; at < bytes; at++) {
      area.put(at, (byte) (at % 251));
    }
    return Bytes.of(area.putLong(464, features).putLong(512, features));
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "AVX alone, 832, 0x7, 832, 0x7",
    "Intel with MPX, 1088, 0x1f, 1088, 0x1f",
    "Intel with AVX-512 and keys, 2696, 0x2ff, 2696, 0x2ff",
    "Intel with AMX, 11008, 0x602e7, 2696, 0x2e7",
    "Intel with AMX and no keys, 11008, 0x600e7, 2688, 0xe7",
    "AMD with AVX-512 and keys, 2440, 0x2e7, 832, 0x7"
  })
  void anAreaIsCutToASizeThatGdbKnows(
      String processor, int bytes, long features, int keptBytes, long keptFeatures) {
    assertThat(XsaveArea.portable(area(bytes, features)))
        .as(processor)
        .isEqualTo(area(keptBytes, keptFeatures));
  }
}
