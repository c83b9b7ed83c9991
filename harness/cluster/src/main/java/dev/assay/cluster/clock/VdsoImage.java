package dev.assay.cluster.clock;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import net.fornwall.jelf.ElfException;
import net.fornwall.jelf.ElfFile;
import net.fornwall.jelf.ElfSymbol;
import net.fornwall.jelf.ElfSymbolTableSection;

/**
 * The layout of the vDSO, the kernel's library in every process. All 64-bit processes have the same
 * one, so it is read from this process.
 *
 * @param entries the offset of each clock function, with that of its replacement in {@link
 *     ClockCode}
 * @param room the offset of unused bytes for that code
 */
record VdsoImage(long size, Map<Long, Integer> entries, long room) {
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
    } catch (IOException | ElfException _) {
      return Optional.empty();
    }
  }

  private static Optional<VdsoImage> parse(ByteBuffer memory) {
    byte[] bytes = new byte[memory.capacity()];
    memory.get(0, bytes);
    ElfFile elf = ElfFile.from(bytes);
    Map<Long, Integer> entries = new TreeMap<>();
    for (ElfSymbolTableSection table : elf.sectionsOfType(ElfSymbolTableSection.class)) {
      for (ElfSymbol symbol : table.symbols) {
        Integer replacement = symbol.st_name == 0 ? null : ClockCode.ENTRIES.get(symbol.getName());
        if (replacement != null) {
          entries.put(symbol.st_value, replacement);
        }
      }
    }
    // The section headers come last, and only debuggers read them.
    int room = bytes.length - ClockCode.BYTES;
    return entries.size() == ClockCode.ENTRIES.size() && room >= elf.e_shoff
        ? Optional.of(new VdsoImage(bytes.length, entries, room))
        : Optional.empty();
  }
}
