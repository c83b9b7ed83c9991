package dev.assay.cluster.docker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.assay.cluster.docker.ImageBuilder.RootFileSystem;
import dev.assay.cluster.docker.ImageBuilder.RootFileSystem.ProgramFile;
import dev.assay.core.spi.SystemUnderTest.Image;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Programs that go into an image with their libraries, or without any. */
final class ProgramFileTest {
  private static final int LOAD = 1;
  private static final int LOADER = 3;

  @TempDir Path folder;

  /** A file's header and those of its parts, of these types. */
  private Path program(boolean wide, ByteOrder order, int... types) throws IOException {
    ByteBuffer file = ByteBuffer.allocate(400).order(order);
    file.put(new byte[] {0x7f, 'E', 'L', 'F'});
    file.put((byte) (wide ? 2 : 1)).put((byte) (order == ByteOrder.BIG_ENDIAN ? 2 : 1));
    file.put((byte) 1);
    int size = wide ? 56 : 32;
    int first = 64;
    if (wide) {
      file.putLong(32, first).putShort(54, (short) size).putShort(56, (short) types.length);
    } else {
      file.putInt(28, first).putShort(42, (short) size).putShort(44, (short) types.length);
    }
    for (int i = 0; i < types.length; i++) {
      file.putInt(first + i * size, types[i]);
    }
    return Files.write(folder.resolve("program"), file.array());
  }

  @Test
  void aProgramThatIsLinkedStaticallyNamesNoLoader() throws IOException {
    for (ByteOrder order : List.of(ByteOrder.BIG_ENDIAN, ByteOrder.LITTLE_ENDIAN)) {
      for (boolean wide : new boolean[] {true, false}) {
        assertThat(ProgramFile.needsLoader(program(wide, order, LOAD, LOAD))).isFalse();
        assertThat(ProgramFile.needsLoader(program(wide, order, LOAD, LOADER))).isTrue();
      }
    }
    Path java = Path.of(System.getProperty("java.home"), "bin", "java");
    assertThat(ProgramFile.needsLoader(java)).isTrue();
  }

  @Test
  void aScriptIsRefused() throws IOException {
    Path script = Files.writeString(folder.resolve("script"), "#!/bin/sh\nexec etcd \"$@\"\n");
    assertThatThrownBy(() -> ProgramFile.needsLoader(script))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("script")
        .hasMessageContaining("no shell");
  }

  @Test
  void aTruncatedProgramIsRefused() throws IOException {
    byte[] whole = Files.readAllBytes(program(true, ByteOrder.LITTLE_ENDIAN, LOAD));
    for (int length : new int[] {0, 3, 20, 70}) {
      Path cut = Files.write(folder.resolve("cut"), Arrays.copyOf(whole, length));
      assertThatThrownBy(() -> ProgramFile.needsLoader(cut))
          .isInstanceOf(IOException.class)
          .hasMessageStartingWith(cut + " is not an ELF executable");
    }
  }

  @Test
  void anImageOfAStaticProgramHoldsNothingElse() throws Exception {
    Path program = program(true, ByteOrder.LITTLE_ENDIAN, LOAD);
    Path tar = RootFileSystem.write(Image.ofProgram("static", program), folder);
    try (TarArchiveInputStream in = new TarArchiveInputStream(Files.newInputStream(tar))) {
      List<String> names = new ArrayList<>();
      for (TarArchiveEntry each = in.getNextEntry(); each != null; each = in.getNextEntry()) {
        names.add(each.getName());
      }
      assertThat(names).containsExactly("Dockerfile", "root/tmp/", "root" + program);
    }
  }
}
