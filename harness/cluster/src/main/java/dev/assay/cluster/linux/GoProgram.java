package dev.assay.cluster.linux;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Recognises programs that have Go's runtime. */
public final class GoProgram {
  private GoProgram() {}

  /** Whether an executable has the sections that Go's linker writes, even when it strips. */
  public static boolean isAt(Path executable) throws IOException {
    String names =
        ElfFiles.read(executable, elf -> elf.getSectionNameStringTable().getData())
            .map(bytes -> new String(bytes, StandardCharsets.ISO_8859_1))
            .orElse("");
    return Stream.of(".go.buildinfo", ".gopclntab", ".note.go.buildid").anyMatch(names::contains);
  }
}
