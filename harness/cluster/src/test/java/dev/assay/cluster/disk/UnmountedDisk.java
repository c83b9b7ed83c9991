package dev.assay.cluster.disk;

import dev.assay.cluster.disk.NodeDisk.DiskAccess;
import dev.assay.cluster.disk.NodeDisks.DiskFaults;
import dev.assay.cluster.fault.FaultFamily;
import dev.assay.cluster.fault.NodeFaults;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import org.cryptomator.jfuse.api.DirFiller;
import org.cryptomator.jfuse.api.Errno;
import org.cryptomator.jfuse.api.FileInfo;
import org.cryptomator.jfuse.api.Stat;
import org.cryptomator.jfuse.api.TimeSpec;

/**
 * A node's disk with real files, and without a mount: a pretended server calls it as the kernel
 * would. Calls fail with what a process would be told.
 */
public final class UnmountedDisk implements DiskAccess {
  private static final int READ_WRITE = 2;
  private static final int TRUNCATE = 0x200;
  private static final int DSYNC = 0x1000;
  private final NodeDisk disk;
  private final FaultyDisk calls;

  private UnmountedDisk(Path folder) throws IOException {
    FaultyDisk[] opened = new FaultyDisk[1];
    Errno errno =
        (Errno)
            Proxy.newProxyInstance(
                Errno.class.getClassLoader(),
                new Class<?>[] {Errno.class},
                (_, method, _) -> method.getName().equals("enoent") ? 2 : DiskTroubles.EIO);
    this.disk =
        new NodeDisk(
            folder,
            errno,
            (faulty, _) -> {
              opened[0] = faulty;
              return this;
            });
    this.calls = opened[0];
  }

  /** Makes one below a folder. */
  public static UnmountedDisk in(Path folder) throws IOException {
    return new UnmountedDisk(folder);
  }

  NodeDisk disk() {
    return disk;
  }

  /** The faults of disks, as runs have them. */
  public static List<FaultFamily> faults(Map<String, UnmountedDisk> all, NodeFaults processes) {

    Map<String, NodeDisk> disks = new TreeMap<>();
    all.forEach((name, each) -> disks.put(name, each.disk));
    return List.of(new DiskFaults(disks, processes), new DamageFaults(disks, processes));
  }

  private static int answer(int code) throws IOException {
    if (code < 0) {
      throw new IOException("error " + -code);
    }
    return code;
  }

  private interface Use {
    int of(FileInfo file) throws IOException;
  }

  private int use(String name, int flags, Use use) throws IOException {
    Opened file = new Opened(flags);
    answer(calls.open("/" + name, file));
    try {
      return answer(use.of(file));
    } finally {
      calls.release("/" + name, file);
    }
  }

  @Override
  public void touch(String name) throws IOException {
    ByteBuffer one = ByteBuffer.wrap(new byte[] {1});
    var _ =
        use(
            name,
            0,
            file -> {
              answer(calls.write("/" + name, one, 1, 0, file));
              return calls.fsync("/" + name, 0, file);
            });
  }

  @Override
  public byte[] read(String name, long offset, int length) throws IOException {
    ByteBuffer bytes = ByteBuffer.allocate(length);
    int read = use(name, 0, file -> calls.read("/" + name, bytes, length, offset, file));
    return Arrays.copyOf(bytes.array(), read);
  }

  @Override
  public long size(String name) throws IOException {
    AtomicLong size = new AtomicLong();
    answer(calls.getattr("/" + name, stat(size), null));
    return size.get();
  }

  /** Of what is said of a file, its length alone is kept. */
  private static Stat stat(AtomicLong size) {
    ClassLoader loader = Stat.class.getClassLoader();
    Object time =
        Proxy.newProxyInstance(loader, new Class<?>[] {TimeSpec.class}, (_, _, _) -> null);
    InvocationHandler answers =
        (_, method, arguments) -> {
          if (method.getName().equals("setSize")) {
            size.set((long) arguments[0]);
          }
          return method.getName().equals("getSize")
              ? size.get()
              : method.getName().endsWith("Time") ? time : null;
        };
    return (Stat) Proxy.newProxyInstance(loader, new Class<?>[] {Stat.class}, answers);
  }

  /** All of a file. */
  public byte[] read(String name) throws IOException {
    return read(name, 0, Math.toIntExact(size(name)));
  }

  public void create(String name) throws IOException {
    Opened file = new Opened(0);
    answer(calls.create("/" + name, 0600, file));
    calls.release("/" + name, file);
  }

  /** Writes, and syncs if it is asked to. */
  public void write(String name, long offset, byte[] bytes, boolean sync) throws IOException {
    var _ =
        use(
            name,
            0,
            file -> {
              String path = "/" + name;
              answer(calls.write(path, ByteBuffer.wrap(bytes), bytes.length, offset, file));
              return sync ? calls.fsync(path, 0, file) : 0;
            });
  }

  /**
   * Writes as AIO with {@code RWF_DSYNC} does: only the write has the flag, and no sync follows.
   */
  void writeDurably(String name, byte[] bytes) throws IOException {
    var _ =
        use(
            name,
            0,
            file -> {
              Opened call = new Opened(DSYNC);
              call.setFh(file.getFh());
              return calls.write("/" + name, ByteBuffer.wrap(bytes), bytes.length, 0, call);
            });
  }

  /** Opens a file for writing, and returns how to close it. */
  Runnable hold(String name) throws IOException {
    Opened file = new Opened(READ_WRITE);
    answer(calls.open("/" + name, file));
    return () -> calls.release("/" + name, file);
  }

  /** Makes a file durable as it is. */
  public void sync(String name) throws IOException {
    var _ = use(name, 0, file -> calls.fsync("/" + name, 0, file));
  }

  void syncData(String name) throws IOException {
    var _ = use(name, 0, file -> calls.fsync("/" + name, 1, file));
  }

  void syncFolder(String name) throws IOException {
    answer(calls.fsyncdir("/" + name, 0, new Opened(0)));
  }

  void makeFolder(String name) throws IOException {
    answer(calls.mkdir("/" + name, 0700));
  }

  void link(String name, String existing) throws IOException {
    answer(calls.link("/" + name, "/" + existing));
  }

  /** Empties a file by opening it. */
  public void empty(String name) throws IOException {
    var _ = use(name, TRUNCATE, _ -> 0);
  }

  public void cut(String name, long size) throws IOException {
    answer(calls.truncate("/" + name, size, null));
  }

  public void rename(String from, String to) throws IOException {
    answer(calls.rename("/" + from, "/" + to, 0));
  }

  public void remove(String name) throws IOException {
    answer(calls.unlink("/" + name));
  }

  /** A folder's entries, as the node sees them. */
  List<String> list(String folder) throws IOException {
    List<String> names = new ArrayList<>();
    DirFiller filler = (name, _, _, _) -> names.add(name) ? 0 : 1;
    answer(calls.readdir("/" + folder, filler, 0, new Opened(0), 0));
    return names;
  }

  public List<String> files() throws IOException {
    return disk.files();
  }

  /** What had not been synced is gone, as by a loss of power after all faults. */
  public void lose(long seed) throws IOException {
    var _ = disk.calls().lose(DiskLoss.PARTIAL, seed);
  }

  /** Whether anything is wrong with it. */
  public boolean troubled() {
    return !disk.troubles().none();
  }

  @Override
  public void close() {}

  /** What the kernel keeps of an open file. */
  private static final class Opened implements FileInfo {
    private final int flags;
    private long handle;

    private Opened(int flags) {
      this.flags = flags;
    }

    @Override
    public long getFh() {
      return handle;
    }

    @Override
    public void setFh(long handle) {
      this.handle = handle;
    }

    @Override
    public int getFlags() {
      return flags;
    }

    @Override
    public Set<StandardOpenOption> getOpenFlags() {
      return Set.of();
    }

    @Override
    public long getLockOwner() {
      return 0;
    }
  }
}
