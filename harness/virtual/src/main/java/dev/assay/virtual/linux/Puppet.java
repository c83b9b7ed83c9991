package dev.assay.virtual.linux;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** A stopped process that executes only the system calls that the tracer injects. */
final class Puppet {
  private static final long SYSCALL_INSTRUCTION = 0x050f;
  private static final int SCRATCH_BYTES = 4 << 20;

  final int pid;
  private final Tracer tracer;
  private final Registers at;
  private final long scratch;
  private int used;

  private Puppet(Tracer tracer, int pid, Registers at, long scratch) {
    this.tracer = tracer;
    this.pid = pid;
    this.at = at;
    this.scratch = scratch;
  }

  /** Takes over a child of this process, whatever it was doing. */
  static Puppet seize(Tracer tracer, int pid) {
    tracer.seize(pid);
    Registers at = tracer.registers(pid);
    var _ = tracer.patch(pid, at.get(Registers.RIP), SYSCALL_INSTRUCTION);
    // Readable and writable, private and anonymous.
    long scratch = tracer.inject(pid, at, Sys.number("mmap"), 0, SCRATCH_BYTES, 3, 0x22, -1, 0);
    return new Puppet(tracer, pid, at, scratch);
  }

  /** Copies bytes into the process for the next call, and returns their address. */
  long put(byte[] bytes) throws IOException {
    if (bytes.length > SCRATCH_BYTES - used) {
      throw new IOException("a command and its environment exceed " + SCRATCH_BYTES + " bytes");
    }
    long address = scratch + used;
    tracer.write(pid, address, bytes);
    used += (bytes.length + 7) & -8;
    return address;
  }

  /** Returns the result, or the negated errno. An argument is a number, a string or bytes. */
  long attempt(String name, Object... arguments) throws IOException {
    long[] values = new long[6];
    for (int i = 0; i < arguments.length; i++) {
      values[i] =
          switch (arguments[i]) {
            case String text -> put(Bytes.ofText(text));
            case byte[] bytes -> put(bytes);
            default -> ((Number) arguments[i]).longValue();
          };
    }
    used = 0;
    return tracer.inject(pid, at, Sys.number(name), values);
  }

  /** Like {@link #attempt}, but throws on an error. */
  long call(String name, Object... arguments) throws IOException {
    long result = attempt(name, arguments);
    if (result < 0) {
      List<Object> texts = Stream.of(arguments).filter(String.class::isInstance).toList();
      throw new IOException(
          "%s%s failed with errno %s".formatted(name, texts.isEmpty() ? "" : texts, -result));
    }
    return result;
  }

  /** Forks into the namespaces that these flags of {@code clone} create. */
  Puppet fork(int namespaces) throws IOException {
    return new Puppet(tracer, (int) call("clone", namespaces | 17), at, scratch);
  }

  /** A path of its file system, as this process can reach it. */
  Path path(String inside) {
    return Path.of("/proc/" + pid + "/root" + inside);
  }
}
