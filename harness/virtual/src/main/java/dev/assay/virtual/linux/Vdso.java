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
          Map.entry("__vdso_clock_gettime", 0x94),
          Map.entry("__vdso_gettimeofday", 0x59),
          Map.entry("__vdso_time", 0x7d));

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
      21 7718                 ja 3b
      23 b921090000           mov ecx, REALTIME | REALTIME_COARSE | REALTIME_ALARM | TAI
      28 0fa3f9               bt ecx, edi
      2b 730e                 jnc 3b
      2d 49034008             add rax, [r8 + WALL_AHEAD]
      31 49894018             mov [r8 + WALL_READ], rax
      35 49ff4028             inc qword [r8 + PRECISE_READS]
      39 eb04                 jmp 3f
      3b 49894020             mov [r8 + MONOTONIC_READ], rax
      3f 31d2                 xor edx, edx
      41 b900ca9a3b           mov ecx, 1000000000
      46 48f7f1               div rcx
      49 c3                   ret           ; seconds in rax, nanoseconds in rdx
      4a e8b1ffffff           clock_gettime: call 00
      4f 488906               mov [rsi], rax
      52 48895608             mov [rsi + 8], rdx
      56 31c0                 xor eax, eax
      58 c3                   ret
      59 4889fe               gettimeofday: mov rsi, rdi
      5c 31ff                 xor edi, edi
      5e e89dffffff           call 00
      63 4885f6               test rsi, rsi
      66 7412                 jz 7a
      68 488906               mov [rsi], rax
      6b 89d0                 mov eax, edx
      6d 31d2                 xor edx, edx
      6f b9e8030000           mov ecx, 1000
      74 f7f1                 div ecx
      76 48894608             mov [rsi + 8], rax
      7a 31c0                 xor eax, eax
      7c c3                   ret
      7d 4889fe               time: mov rsi, rdi
      80 31ff                 xor edi, edi
      82 e879ffffff           call 00
      87 49ff4828             dec qword [r8 + PRECISE_READS]
      8b 4885f6               test rsi, rsi
      8e 7403                 jz 93
      90 488906               mov [rsi], rax
      93 c3                   ret
      94 83ff0b               any_clock: cmp edi, CLOCK_TAI
      97 770a                 ja a3
      99 b80c040000           mov eax, PROCESS_CPUTIME | THREAD_CPUTIME | the unused 10
      9e 0fa3f8               bt eax, edi
      a1 73a7                 jnc 4a
      a3 b8e4000000           mov eax, SYS_clock_gettime
      a8 0f05                 syscall
      aa c3                   ret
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
