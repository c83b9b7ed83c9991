package dev.assay.virtual.linux;

import java.nio.ByteBuffer;
import java.util.List;

/** The BPF program that stops a hosted process at its system calls, for the tracer. */
final class SeccompFilter {
  private static final int LOAD = 0x20;
  private static final int JUMP_IF_EQUAL = 0x15;
  private static final int JUMP_IF_SET = 0x45;
  private static final int RETURN = 0x06;

  /** Offsets in {@code seccomp_data}. */
  private static final int NUMBER = 0;

  private static final int ARCHITECTURE = 4;
  private static final int FOURTH_ARGUMENT = 40;

  private static final int X86_64 = 0xc000003e;
  private static final int MAP_SHARED = 1;
  private static final int KILL = 0x80000000;
  private static final int TRACE = 0x7ff00000;
  private static final int ALLOW = 0x7fff0000;

  private SeccompFilter() {}

  /** Also lets private mappings pass, and kills a process that uses the 32-bit calls. */
  static byte[] stoppingAtAllBut(List<Integer> harmless) {
    int count = harmless.size();
    ByteBuffer code = Bytes.buffer(8 * (count + 9));
    instruction(code, LOAD, 0, 0, ARCHITECTURE);
    instruction(code, JUMP_IF_EQUAL, 1, 0, X86_64);
    instruction(code, RETURN, 0, 0, KILL);
    instruction(code, LOAD, 0, 0, NUMBER);
    for (int i = 0; i < count; i++) {
      instruction(code, JUMP_IF_EQUAL, count - i + 3, 0, harmless.get(i));
    }
    instruction(code, JUMP_IF_EQUAL, 0, 2, Sys.number("mmap"));
    instruction(code, LOAD, 0, 0, FOURTH_ARGUMENT);
    instruction(code, JUMP_IF_SET, 0, 1, MAP_SHARED);
    instruction(code, RETURN, 0, 0, TRACE);
    instruction(code, RETURN, 0, 0, ALLOW);
    return Bytes.of(code);
  }

  private static void instruction(ByteBuffer code, int operation, int yes, int no, int value) {
    code.putShort((short) operation).put((byte) yes).put((byte) no).putInt(value);
  }
}
