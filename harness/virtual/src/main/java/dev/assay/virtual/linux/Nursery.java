package dev.assay.virtual.linux;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Starts the programs of one guest. Its own process has pid 1 in the guest's namespaces, adopts
 * orphans, and never runs.
 */
public final class Nursery {
  private static final int SIGCHLD = 17;
  private static final int IPC_RMID = 0;
  private static final int AT_RANDOM = 25;
  private static final int AT_SYSINFO_EHDR = 33;

  private final Tracer tracer;
  private final Puppet init;
  private final String clockFile;
  private final ClockPage clock;

  Nursery(Tracer tracer, Puppet init, String guest) throws IOException {
    this.tracer = tracer;
    this.init = init;
    // Ignoring the signal makes the kernel reap the children.
    init.call("rt_sigaction", SIGCHLD, Bytes.ofLongs(1, 0, 0, 0), 0, 8);
    // The standard streams are emulated; these pipes only occupy their numbers.
    init.call("pipe", new byte[8]);
    init.call("dup2", 1, 2);
    clockFile = RootFolder.OWN + "/" + guest + "/clock";
    clock = new ClockPage(init.path(clockFile));
  }

  /** Removes System V memory and semaphores by their ids, as a reboot does. */
  public void removeObjects(Collection<Long> segments, Collection<Long> semaphores)
      throws IOException {
    for (long id : segments) {
      var _ = init.attempt("shmctl", id, IPC_RMID, 0);
    }
    for (long id : semaphores) {
      var _ = init.attempt("semctl", id, 0, IPC_RMID);
    }
  }

  public ClockPage clock() {
    return clock;
  }

  /** A path of the guest's file system, as the harness can reach it. */
  public Path path(String inside) {
    return init.path(inside);
  }

  /**
   * Starts a program in a new session, and returns its pid. It is stopped before its first
   * instruction, and needs {@link #prepare}.
   */
  public int start(List<String> words, Map<String, String> environment, String folder)
      throws IOException {
    Puppet child = init.fork(0);
    try {
      child.call("setsid");
      child.call("rt_sigaction", SIGCHLD, new byte[32], 0, 8);
      child.call("chdir", folder);
      List<String> variables = new ArrayList<>();
      new TreeMap<>(environment).forEach((name, value) -> variables.add(name + "=" + value));
      String program = words.getFirst();
      long error = 0;
      for (String file : candidates(program, environment.getOrDefault("PATH", ""))) {
        long result = child.attempt("execve", file, list(child, words), list(child, variables));
        if (result >= 0) {
          return child.pid;
        }
        error = error == 0 || result != -Errno.ENOENT ? -result : error;
      }
      throw new IOException(
          "cannot execute %s: %s"
              .formatted(program, error == Errno.ENOENT ? "no such file" : "errno " + error));
    } catch (IOException e) {
      Native.kill(child.pid, 9);
      var _ = tracer.reap(child.pid);
      throw e;
    }
  }

  private static List<String> candidates(String program, String path) {
    return program.contains("/")
        ? List.of(program)
        : Stream.of(path.split(":", -1)).map(folder -> folder + "/" + program).toList();
  }

  private static byte[] list(Puppet process, List<String> texts) throws IOException {
    long[] addresses = new long[texts.size() + 1];
    for (int i = 0; i < texts.size(); i++) {
      addresses[i] = process.put(Bytes.ofText(texts.get(i)));
    }
    return Bytes.ofLongs(addresses);
  }

  /** After an {@code execve}: maps the clock, and replaces the kernel's vDSO and random bytes. */
  public void prepare(int pid, byte[] random) {
    Registers entry = tracer.registers(pid);
    long stack = entry.get(Registers.RSP);
    long code = tracer.patch(pid, entry.get(Registers.RIP), 0x050f);
    tracer.write(pid, stack - 256, Bytes.ofText(clockFile));
    long file = tracer.inject(pid, entry, Sys.number("open"), stack - 256, 2);
    // Readable, writable and executable; shared and at a fixed address.
    long[] mapping = {ClockPage.ADDRESS, ClockPage.MAPPED_BYTES, 7, 0x11, file, 0};
    if (tracer.inject(pid, entry, Sys.number("mmap"), mapping) != ClockPage.ADDRESS) {
      throw new Tracer.LostException("cannot map the clock into a process");
    }
    var _ = tracer.inject(pid, entry, Sys.number("close"), file);
    var _ = tracer.patch(pid, entry.get(Registers.RIP), code);
    tracer.set(pid, entry);
    long at = stack + 8 * (word(pid, stack) + 2);
    while (word(pid, at) != 0) {
      at += 8;
    }
    for (at += 8; word(pid, at) != 0; at += 16) {
      if (word(pid, at) == AT_RANDOM) {
        tracer.write(pid, word(pid, at + 8), random);
      } else if (word(pid, at) == AT_SYSINFO_EHDR) {
        tracer.write(pid, at + 8, Bytes.ofLongs(ClockPage.ADDRESS + ClockPage.BYTES));
      }
    }
  }

  /** Gives a copy of a process its own {@code AT_RANDOM}, from which Go seeds its generator. */
  public void replaceRandom(int pid, byte[] random) {
    try {
      ByteBuffer vector = Bytes.wrap(Files.readAllBytes(Path.of("/proc/" + pid + "/auxv")));
      while (vector.hasRemaining()) {
        long type = vector.getLong();
        long value = vector.getLong();
        if (type == AT_RANDOM) {
          tracer.write(pid, value, random);
        }
      }
    } catch (IOException _) {
      throw new Tracer.LostException("cannot read the auxiliary vector of a process");
    }
  }

  private long word(int pid, long address) {
    return Bytes.wrap(tracer.read(pid, address, 8)).getLong();
  }
}
