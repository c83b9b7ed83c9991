package dev.assay.virtual.linux;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.util.HexFormat;

/**
 * The answers to a guest's {@code cpuid}: those of the real processor, without its random numbers,
 * and without the number of the core.
 */
@SuppressWarnings("restricted")
public final class Cpuid {
  private static final int RDRAND = 1 << 30;
  private static final int RDSEED = 1 << 18;
  private static final int RDPID = 1 << 22;
  private static final int APIC_ID = 0xff << 24;

  /** Executes {@code cpuid} with its first two arguments, and stores the result at the third. */
  private static final String CODE = "5389f889f14989d00fa241890041895804418948084189500c5bc3";

  private static final MethodHandle REAL = install();

  private Cpuid() {}

  private static MethodHandle install() {
    byte[] code = HexFormat.of().parseHex(CODE);
    // Readable, writable and executable; private and anonymous.
    long page = Native.call(Sys.number("mmap"), 0, code.length, 7, 0x22, -1, 0);
    MemorySegment function = MemorySegment.ofAddress(Errno.checked(page)).reinterpret(code.length);
    MemorySegment.copy(code, 0, function, JAVA_BYTE, 0, code.length);
    return Linker.nativeLinker()
        .downcallHandle(function, FunctionDescriptor.ofVoid(JAVA_INT, JAVA_INT, ADDRESS));
  }

  /** Returns eax, ebx, ecx and edx. */
  public static int[] of(int leaf, int subleaf) {
    int[] values;
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment result = arena.allocate(JAVA_INT, 4);
      REAL.invokeExact(leaf, subleaf, result);
      values = result.toArray(JAVA_INT);
    } catch (Throwable t) {
      throw new IllegalStateException(t);
    }
    if (leaf == 1) {
      values[1] &= ~APIC_ID;
      values[2] &= ~RDRAND;
    } else if (leaf == 7 && subleaf == 0) {
      values[1] &= ~RDSEED;
      values[2] &= ~RDPID;
    } else if (leaf == 0xb || leaf == 0x1f || leaf == 0x80000026) {
      values[3] = 0;
    } else if (leaf == 0x8000001e) {
      values[0] = 0;
      values[1] &= ~0xff;
    }
    return values;
  }
}
