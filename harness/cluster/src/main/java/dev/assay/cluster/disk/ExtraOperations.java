package dev.assay.cluster.disk;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.AddressLayout;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.Map;
import java.util.stream.Stream;
import org.cryptomator.jfuse.api.Fuse;

/**
 * Fills two gaps of jfuse. It does not register {@code link}, {@code mknod} and {@code fallocate},
 * and it crashes the JVM on the null path that libfuse passes for an open file whose folder was
 * deleted.
 */
@SuppressWarnings("restricted")
record ExtraOperations(FaultyDisk disk) {
  /**
   * Positions in {@code struct fuse_operations}, which are the same in all versions of libfuse 3.
   */
  private static final int LINK = 8;

  private static final int MKNOD = 2;
  private static final int FALLOCATE = 39;

  private static final Map<String, Integer> ON_OPEN_FILES =
      Map.of(
          "getattr",
          0,
          "chmod",
          9,
          "chown",
          10,
          "truncate",
          11,
          "read",
          13,
          "write",
          14,
          "release",
          17,
          "fsync",
          18,
          "readdir",
          24,
          "utimens",
          32);

  /** Stands for a null path: a deleted file that only its handle reaches. */
  private static final MemorySegment NAMELESS = Arena.global().allocateFrom("/.fuse_hidden");

  private static final AddressLayout POINTER =
      ADDRESS.withTargetLayout(MemoryLayout.sequenceLayout(Long.MAX_VALUE, JAVA_BYTE));

  /** Call before mounting. */
  void addTo(Fuse fuse) {
    try {
      bind(fuse, LINK, "link", FunctionDescriptor.of(JAVA_INT, ADDRESS, ADDRESS));
      bind(fuse, MKNOD, "mknod", FunctionDescriptor.of(JAVA_INT, ADDRESS, JAVA_INT));
      bind(
          fuse,
          FALLOCATE,
          "fallocate",
          FunctionDescriptor.of(JAVA_INT, ADDRESS, JAVA_INT, JAVA_LONG, JAVA_LONG));
      for (Method method : fuse.getClass().getDeclaredMethods()) {
        Integer position = ON_OPEN_FILES.get(method.getName());
        if (position != null) {
          guard(fuse, position, method);
        }
      }
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("this version of jfuse has other fields", e);
    }
  }

  private void bind(Fuse fuse, int position, String method, FunctionDescriptor type)
      throws ReflectiveOperationException {
    register(fuse, position, MethodHandles.lookup().bind(this, method, type.toMethodType()), type);
  }

  /** Registers one of jfuse's own callbacks again, behind {@link #named}. */
  private void guard(Fuse fuse, int position, Method callback) throws ReflectiveOperationException {
    callback.setAccessible(true);
    MethodType filter = MethodType.methodType(MemorySegment.class, MemorySegment.class);
    MethodHandle target =
        MethodHandles.filterArguments(
            MethodHandles.lookup().unreflect(callback).bindTo(fuse),
            0,
            MethodHandles.lookup().bind(this, "named", filter));
    MemoryLayout[] arguments =
        Stream.of(callback.getParameterTypes())
            .map(type -> type == int.class ? JAVA_INT : type == long.class ? JAVA_LONG : POINTER)
            .toArray(MemoryLayout[]::new);
    register(fuse, position, target, FunctionDescriptor.of(JAVA_INT, arguments));
  }

  MemorySegment named(MemorySegment path) {
    return path.address() == 0 ? NAMELESS : path;
  }

  private static void register(
      Fuse fuse, int position, MethodHandle target, FunctionDescriptor type)
      throws ReflectiveOperationException {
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

  int mknod(MemorySegment path, int mode) {
    return disk.mknod(text(path), mode);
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
