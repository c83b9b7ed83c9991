package dev.assay.cluster.clock;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.HexFormat;
import java.util.Map;

/**
 * The x86-64 code that replaces the clock functions of a process's vDSO, and the layout of its
 * data. It asks the kernel for the time, and shifts the answer.
 *
 * <p>There are two slots of settings, of which the lowest bit of {@code version} selects one. A
 * writer fills the other slot and then increments the version. A reader starts again if the version
 * has changed, so it never sees half a setting.
 */
final class ClockCode {
  /** The vDSO's functions, each with the offset of its replacement. */
  static final Map<String, Integer> ENTRIES =
      Map.of("__vdso_clock_gettime", 0x164, "__vdso_gettimeofday", 0x177, "__vdso_time", 0x18a);

  /** One byte. */
  static final int VERSION = 0xf0;

  /** One byte: 0 if readings of the wall clocks are recorded, or 1 for the monotonic clock. */
  static final int WATCHED = 0xf1;

  /** The address of eight writable bytes, which receive each recorded reading in nanoseconds. */
  static final int RECORD = 0xf8;

  /** Each slot has the four fields of a {@link Shift}. */
  static final int SLOTS = 0x100;

  static final int SLOT_BYTES = 32;

  /** The two fields of {@link Callers}. */
  private static final int CALLERS = SLOTS + 2 * SLOT_BYTES;

  static final int BYTES = 0x1a0;

  /** Each line has an offset, the bytes of an instruction, and its source. */
  private static final String LISTING =
      """
      00 440fb615e8000000 clock_gettime: movzx r10d, byte [version]
      08 b8e4000000       mov eax, SYS_clock_gettime
      0d 0f05             syscall
      0f 85c0             test eax, eax
      11 0f8582000000     jnz 99
      17 83ff0b           cmp edi, CLOCK_TAI
      1a 777d             ja 99
      1c 4c8d05dd000000   lea r8, [slots]
      23 41f6c201         test r10b, 1
      27 7404             jz 2d
      29 4983c020         add r8, 32
      2d 4c690e00ca9a3b   imul r9, [rsi], 1000000000
      34 4c034e08         add r9, [rsi + 8]     ; the true time in nanoseconds
      38 498b00           mov rax, [r8]         ; wallNanos
      3b 4531db           xor r11d, r11d
      3e b921090000       mov ecx, REALTIME | REALTIME_COARSE | REALTIME_ALARM | TAI
      43 0fa3f9           bt ecx, edi
      46 721f             jc 67
      48 83ff01           cmp edi, CLOCK_MONOTONIC
      4b 754a             jne 97
      4d 41ffc3           inc r11d
      50 4c89c8           mov rax, r9
      53 492b4008         sub rax, [r8 + 8]     ; sinceNanos
      57 49f76810         imul qword [r8 + 16]  ; ppm
      5b b940420f00       mov ecx, 1000000
      60 48f7f9           idiv rcx
      63 49034018         add rax, [r8 + 24]    ; gainedNanos
      67 4c01c8           add rax, r9           ; the shifted time
      6a 443a157f000000   cmp r10b, [version]
      71 758d             jne 00
      73 443a1d77000000   cmp r11b, [watched]
      7a 750a             jne 86
      7c 488b0d75000000   mov rcx, [record]
      83 488901           mov [rcx], rax
      86 4899             cqo
      88 b900ca9a3b       mov ecx, 1000000000
      8d 48f7f9           idiv rcx
      90 488906           mov [rsi], rax
      93 48895608         mov [rsi + 8], rdx
      97 31c0             xor eax, eax
      99 c3               ret
      a0 b860000000       gettimeofday: mov eax, SYS_gettimeofday
      a5 0f05             syscall               ; for the time zone
      a7 4885ff           test rdi, rdi
      aa 741e             jz ca
      ac 57               push rdi
      ad 4889fe           mov rsi, rdi
      b0 31ff             xor edi, edi
      b2 e849ffffff       call 00
      b7 5f               pop rdi
      b8 8b4708           mov eax, [rdi + 8]
      bb 31d2             xor edx, edx
      bd b9e8030000       mov ecx, 1000
      c2 f7f1             div ecx
      c4 48894708         mov [rdi + 8], rax
      c8 31c0             xor eax, eax
      ca c3               ret
      d0 57               time: push rdi
      d1 4883ec10         sub rsp, 16
      d5 4889e6           mov rsi, rsp
      d8 31ff             xor edi, edi
      da e821ffffff       call 00
      df 58               pop rax
      e0 59               pop rcx
      e1 5f               pop rdi
      e2 4885ff           test rdi, rdi
      e5 7403             jz ea
      e7 488907           mov [rdi], rax
      ea c3               ret
      150 488b442408      is_shifted: mov rax, [rsp + 8]  ; the caller's return address
      155 482b05e4ffffff  sub rax, [callers]
      15c 483b05e5ffffff  cmp rax, [callers + 8]
      163 c3              ret
      164 e8e7ffffff      clock_gettime_entry: call 150
      169 0f8291feffff    jb 00
      16f b8e4000000      mov eax, SYS_clock_gettime
      174 0f05            syscall
      176 c3              ret
      177 e8d4ffffff      gettimeofday_entry: call 150
      17c 0f821effffff    jb a0
      182 b860000000      mov eax, SYS_gettimeofday
      187 0f05            syscall
      189 c3              ret
      18a e8c1ffffff      time_entry: call 150
      18f 0f823bffffff    jb d0
      195 b8c9000000      mov eax, SYS_time
      19a 0f05            syscall
      19c c3              ret
      """;

  private ClockCode() {}

  /**
   * How far a process's clocks are from the true ones. The monotonic clock was {@code gainedNanos}
   * ahead at the true time {@code sinceNanos}, and gains {@code ppm} from then on.
   */
  record Shift(long wallNanos, long sinceNanos, long ppm, long gainedNanos) {
    static Shift of(ByteBuffer slot) {
      return new Shift(slot.getLong(), slot.getLong(), slot.getLong(), slot.getLong());
    }

    byte[] bytes() {
      ByteBuffer slot = ByteBuffer.allocate(SLOT_BYTES).order(ByteOrder.LITTLE_ENDIAN);
      return slot.putLong(wallNanos).putLong(sinceNanos).putLong(ppm).putLong(gainedNanos).array();
    }

    /** How far the monotonic clock is ahead at a true time. Rounds as the code does. */
    long gainedAt(long nanos) {
      long elapsed = nanos - sinceNanos;
      return gainedNanos + elapsed / 1_000_000 * ppm + elapsed % 1_000_000 * ppm / 1_000_000;
    }
  }

  /** The code whose readings are shifted. Any other gets the true time. The size is unsigned. */
  record Callers(long start, long size) {
    static final Callers ALL = new Callers(0, -1);
  }

  /** The code with settings that shift nothing. */
  static byte[] bytes(long recordAddress, Callers callers) {
    ByteBuffer code = ByteBuffer.allocate(BYTES).order(ByteOrder.LITTLE_ENDIAN);
    for (String line : LISTING.lines().toList()) {
      String[] fields = line.split(" ", 3);
      code.put(HexFormat.fromHexDigits(fields[0]), HexFormat.of().parseHex(fields[1]));
    }
    code.putLong(CALLERS, callers.start).putLong(CALLERS + Long.BYTES, callers.size);
    return code.putLong(RECORD, recordAddress).array();
  }

  /** The instruction at {@code from} that jumps to {@code to}. */
  static byte[] jump(long from, long to) {
    ByteBuffer jump = ByteBuffer.allocate(5).order(ByteOrder.LITTLE_ENDIAN);
    return jump.put((byte) 0xe9).putInt(Math.toIntExact(to - from - jump.capacity())).array();
  }
}
