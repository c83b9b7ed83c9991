package dev.assay.cluster.clock;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The layout of the vDSO, the kernel's library in every process. All 64-bit processes have the same
 * one, so it is read from this process.
 *
 * @param entries the offset of each clock function, with that of its replacement in {@link
 *     ClockCode}
 * @param room the offset of unused bytes for that code
 */
record VdsoImage(long size, Map<Long, Integer> entries, long room) {
  // Positions in the header of a 64-bit ELF file, of a section, and in a symbol.
  private static final int SECTIONS = 0x28;
  private static final int SECTION_COUNT = 0x3c;
  private static final int SECTION_BYTES = 64;
  private static final int TYPE = 4;
  private static final int OFFSET = 0x18;
  private static final int SIZE = 0x20;
  private static final int LINK = 0x28;
  private static final int SYMBOL_BYTES = 24;
  private static final int VALUE = 8;
  private static final int DYNAMIC_SYMBOLS = 11;

  private static final Optional<VdsoImage> OWN = read();

  /** Empty on other processors than x86-64, and if the vDSO is missing or has no room. */
  static Optional<VdsoImage> here() {
    return OWN;
  }

  private static Optional<VdsoImage> read() {
    if (!System.getProperty("os.arch").equals("amd64")) {
      return Optional.empty();
    }
    try (ProcessMemory own = ProcessMemory.reading(ProcessHandle.current().pid())) {
      Optional<ProcessMemory.Region> vdso = own.region("[vdso]");
      return vdso.isEmpty()
          ? Optional.empty()
          : parse(own.read(vdso.get().start(), Math.toIntExact(vdso.get().size())));
    } catch (IOException | IndexOutOfBoundsException _) {
      return Optional.empty();
    }
  }

  private static Optional<VdsoImage> parse(ByteBuffer elf) {
    int sections = (int) elf.getLong(SECTIONS);
    String text = StandardCharsets.ISO_8859_1.decode(elf.duplicate()).toString();
    Map<Long, Integer> entries = new TreeMap<>();
    for (int index = 0; index < elf.getShort(SECTION_COUNT); index++) {
      int section = sections + index * SECTION_BYTES;
      int first = (int) elf.getLong(section + OFFSET);
      long end = elf.getInt(section + TYPE) == DYNAMIC_SYMBOLS ? elf.getLong(section + SIZE) : 0;
      for (int symbol = first; symbol < first + end; symbol += SYMBOL_BYTES) {
        int names = sections + elf.getInt(section + LINK) * SECTION_BYTES;
        int name = (int) elf.getLong(names + OFFSET) + elf.getInt(symbol);
        Integer replacement = ClockCode.ENTRIES.get(text.substring(name, text.indexOf(0, name)));
        if (replacement != null) {
          entries.put(elf.getLong(symbol + VALUE), replacement);
        }
      }
    }
    // The section headers come last, and only debuggers read them.
    int room = elf.capacity() - ClockCode.BYTES;
    return entries.size() == ClockCode.ENTRIES.size() && room >= sections
        ? Optional.of(new VdsoImage(elf.capacity(), entries, room))
        : Optional.empty();
  }
}
