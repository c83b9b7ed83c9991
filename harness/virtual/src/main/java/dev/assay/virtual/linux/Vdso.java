package dev.assay.virtual.linux;

import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;

/**
 * A replacement for the kernel's vDSO, which reads the {@link ClockPage} before it. Each reading
 * takes 40 ns. When the page's budget of readings is used up, it calls {@code sched_yield}, so a
 * loop that only reads the clock lets other threads run.
 */
final class Vdso {
  private static final int DYNAMIC = 0x100;
  private static final int DYNAMIC_BYTES = 0xa0;
  private static final int HASH = 0x1c0;
  private static final int SYMBOLS = 0x200;
  private static final int VERSIONS = 0x280;
  private static final int SYMBOL_VERSIONS = 0x2e0;
  private static final int NAMES = 0x300;
  private static final int CODE = 0x400;
  private static final int SIZE = 0x1000;
  private static final int SYMBOL_BYTES = 24;
  private static final String SONAME = "linux-vdso.so.1";

  private static final List<Map.Entry<String, Integer>> FUNCTIONS =
      List.of(
          Map.entry("__vdso_clock_gettime", 0x46),
          Map.entry("__vdso_gettimeofday", 0x55),
          Map.entry("__vdso_time", 0x79));

  /** Each line has an offset, the bytes of an instruction, and its source. */
  private static final String LISTING =
      """
      00 49b800000000007e0000 read: mov r8, ClockPage.ADDRESS
      0a 49ff4810             dec qword [r8 + BUDGET]
      0e 7907                 jns 17
      10 b818000000           mov eax, SYS_sched_yield
      15 0f05                 syscall
      17 49830028             add qword [r8 + MONOTONIC], 40
      1b 498b00               mov rax, [r8 + MONOTONIC]
      1e 83ff0b               cmp edi, CLOCK_TAI
      21 7714                 ja 37
      23 b921090000           mov ecx, REALTIME | REALTIME_COARSE | REALTIME_ALARM | TAI
      28 0fa3f9               bt ecx, edi
      2b 730a                 jnc 37
      2d 49034008             add rax, [r8 + WALL_AHEAD]
      31 49894018             mov [r8 + WALL_READ], rax
      35 eb04                 jmp 3b
      37 49894020             mov [r8 + MONOTONIC_READ], rax
      3b 31d2                 xor edx, edx
      3d b900ca9a3b           mov ecx, 1000000000
      42 48f7f1               div rcx
      45 c3                   ret           ; seconds in rax, nanoseconds in rdx
      46 e8b5ffffff           clock_gettime: call 00
      4b 488906               mov [rsi], rax
      4e 48895608             mov [rsi + 8], rdx
      52 31c0                 xor eax, eax
      54 c3                   ret
      55 4889fe               gettimeofday: mov rsi, rdi
      58 31ff                 xor edi, edi
      5a e8a1ffffff           call 00
      5f 4885f6               test rsi, rsi
      62 7412                 jz 76
      64 488906               mov [rsi], rax
      67 89d0                 mov eax, edx
      69 31d2                 xor edx, edx
      6b b9e8030000           mov ecx, 1000
      70 f7f1                 div ecx
      72 48894608             mov [rsi + 8], rax
      76 31c0                 xor eax, eax
      78 c3                   ret
      79 4889fe               time: mov rsi, rdi
      7c 31ff                 xor edi, edi
      7e e87dffffff           call 00
      83 4885f6               test rsi, rsi
      86 7403                 jz 8b
      88 488906               mov [rsi], rax
      8b c3                   ret
      """;

  private Vdso() {}

  /** One page: an ELF shared object with no more than Go and the C libraries look for. */
  static byte[] image() {
    ByteBuffer elf = Bytes.buffer(SIZE);
    // 64 bits, little-endian, a shared object for x86-64, with two program headers.
    elf.put(new byte[] {0x7f, 'E', 'L', 'F', 2, 1, 1}).position(16);
    elf.putShort((short) 3).putShort((short) 62).putInt(1).put(Bytes.ofLongs(0, 64, 0)).putInt(0);
    elf.putShort((short) 64).putShort((short) 56).putShort((short) 2).position(64);
    elf.put(Bytes.ofInts(1, 5)).put(Bytes.ofLongs(0, 0, 0, SIZE, SIZE, SIZE));
    elf.put(Bytes.ofInts(2, 4))
        .put(Bytes.ofLongs(DYNAMIC, DYNAMIC, DYNAMIC, DYNAMIC_BYTES, DYNAMIC_BYTES, 8));
    StringBuilder names = new StringBuilder("\0" + SONAME + "\0LINUX_2.6\0");
    elf.position(SYMBOLS + SYMBOL_BYTES);
    for (Map.Entry<String, Integer> function : FUNCTIONS) {
      // A global function, in any defined section.
      elf.putInt(names.length()).put((byte) 0x12).put((byte) 0).putShort((short) 1);
      elf.put(Bytes.ofLongs(CODE + function.getValue(), 1));
      names.append(function.getKey()).append('\0');
    }
    elf.put(NAMES, Bytes.ofText(names.toString()));
    // DT_HASH, DT_STRTAB, DT_SYMTAB, DT_STRSZ, DT_SYMENT, DT_SONAME; DT_VERSYM, DT_VERDEF(NUM).
    elf.position(DYNAMIC)
        .put(
            Bytes.ofLongs(
                4, HASH, 5, NAMES, 6, SYMBOLS, 10, names.length(), 11, SYMBOL_BYTES, 14, 1))
        .put(Bytes.ofLongs(0x6ffffff0, SYMBOL_VERSIONS, 0x6ffffffc, VERSIONS, 0x6ffffffd, 2));
    // The library's own version, and LINUX_2.6 with its hash. All functions have the latter.
    elf.position(VERSIONS)
        .put(Bytes.ofInts(0x10001, 0x10001, 0, 20, 28, 1, 0))
        .put(Bytes.ofInts(1, 0x10002, 0x3ae75f6, 20, 0, SONAME.length() + 2, 0));
    elf.put(SYMBOL_VERSIONS, Bytes.ofInts(0x20000, 0x20002));
    // One bucket, whose chain has all symbols.
    elf.put(HASH, Bytes.ofInts(1, 4, 1, 0, 2, 3, 0));
    for (String line : LISTING.lines().toList()) {
      String[] fields = line.split(" ", 3);
      elf.put(CODE + HexFormat.fromHexDigits(fields[0]), HexFormat.of().parseHex(fields[1]));
    }
    return Bytes.of(elf);
  }
}
