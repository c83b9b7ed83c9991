package dev.assay.cluster.linux;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Calls functions of the C library whose arguments are integers or addresses. */
@SuppressWarnings("restricted")
public final class Libc {
  private static final Linker LINKER = Linker.nativeLinker();
  private static final Map<String, MemorySegment> FUNCTIONS = new ConcurrentHashMap<>();

  /** On 64-bit Linux six such arguments go in registers, and surplus ones are ignored. */
  private static final MethodHandle CALL =
      LINKER.downcallHandle(
          FunctionDescriptor.of(
              JAVA_INT, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG));

  private Libc() {}

  public static MemorySegment function(String name) {
    return FUNCTIONS.computeIfAbsent(name, LINKER.defaultLookup()::findOrThrow);
  }

  public static int call(String name, long... arguments) {
    MemorySegment function = function(name);
    long[] all = Arrays.copyOf(arguments, 6);
    try {
      return (int) CALL.invokeExact(function, all[0], all[1], all[2], all[3], all[4], all[5]);
    } catch (Throwable e) {
      throw new IllegalStateException(e);
    }
  }
}
