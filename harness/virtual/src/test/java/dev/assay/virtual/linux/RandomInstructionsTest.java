package dev.assay.virtual.linux;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RandomInstructionsTest {
  private static final int EXECUTABLE = 5;
  private static final int DATA = 6;
  private static final int BYTES = 3 << 20;

  @TempDir private Path folder;

  /** An ELF file with one segment, which has these bytes at this offset. */
  private boolean areIn(String code, int at, int flags) throws IOException {
    ByteBuffer elf = Bytes.buffer(BYTES).putInt(0x464c457f).putLong(32, 64).putChar(56, (char) 1);
    elf.put(4, new byte[] {2, 1, 1}).putChar(54, (char) 56);
    elf.putInt(64, 1).putInt(68, flags).putLong(96, BYTES).put(at, HexFormat.of().parseHex(code));
    Path file = Files.write(folder.resolve("program" + flags), Bytes.of(elf));
    return RandomInstructions.areIn(file.toString());
  }

  @ParameterizedTest
  @CsvSource({
    // rdrand and jc; rdseed, mov and cmovc; rdrand and setc, across two reads of the file
    "480fc7f072f0, 999, true",
    "0fc7f889070f42c2, 999, true",
    "0fc7f00f92c0, 1048574, true",
    // cmpxchg8b and jc; the bytes of rdrand alone
    "0fc70872f0, 999, false",
    "0fc7f0, 999, false"
  })
  void onlyCodeThatTestsSuchAnInstructionCounts(String code, int at, boolean expected)
      throws IOException {
    assertThat(areIn(code, at, EXECUTABLE)).isEqualTo(expected);
    assertThat(areIn(code, at, DATA)).isFalse();
  }
}
