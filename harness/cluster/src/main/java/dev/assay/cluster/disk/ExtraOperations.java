package dev.assay.cluster.disk;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Field;
import org.cryptomator.jfuse.api.Fuse;

/** Registers {@code link} and {@code fallocate} with libfuse, which jfuse does not do. */
@SuppressWarnings("restricted")
record ExtraOperations(FaultyDisk disk) {
  /**
   * Positions in {@code struct fuse_operations}, which are the same in all versions of libfuse 3.
   */
  private static final int LINK = 8;

  private static final int FALLOCATE = 39;

  /** Call before mounting. */
  void addTo(Fuse fuse) {
    try {
      bind(fuse, LINK, "link", FunctionDescriptor.of(JAVA_INT, ADDRESS, ADDRESS));
      bind(
          fuse,
          FALLOCATE,
          "fallocate",
          FunctionDescriptor.of(JAVA_INT, ADDRESS, JAVA_INT, JAVA_LONG, JAVA_LONG));
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("this version of jfuse has other fields", e);
    }
  }

  private void bind(Fuse fuse, int position, String method, FunctionDescriptor type)
      throws ReflectiveOperationException {
    MethodHandle target = MethodHandles.lookup().bind(this, method, type.toMethodType());
    MemorySegment stub =
        Linker.nativeLinker().upcallStub(target, type, (Arena) field(fuse, "fuseArena"));
    ((MemorySegment) field(fuse, "fuseOperationsStruct")).setAtIndex(ADDRESS, position, stub);
  }

  private static Object field(Fuse fuse, String name) throws ReflectiveOperationException {
    Field field = Fuse.class.getDeclaredField(name);
    field.setAccessible(true);
    return field.get(fuse);
  }

  int link(MemorySegment existing, MemorySegment path) {
    return disk.link(text(path), text(existing));
  }

  /** libfuse passes no path for a file that was deleted. */
  int fallocate(MemorySegment path, int mode, long offset, long length) {
    return path.address() == 0
        ? -disk.errno().enoent()
        : disk.allocate(text(path), mode, offset + length);
  }

  private static String text(MemorySegment pointer) {
    return pointer.reinterpret(Integer.MAX_VALUE).getString(0);
  }
}
