package dev.assay.virtual.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a guest finds in its data folder after a power loss. */
@Tag("runs")
class DurabilityIT {
  /** A file has two durable pages of {@code o}. {@code check} shows each page's first byte. */
  private static final String PRELUDE =
      """
      import ctypes, mmap, os, time
      libc = ctypes.CDLL(None)
      libc.mmap.restype = ctypes.c_void_p
      def make(name):
          file = os.open(name, os.O_CREAT | os.O_RDWR)
          os.write(file, b"o" * 8192)
          os.fsync(file)
          return file
      def stored(file):
          pages = mmap.mmap(file, 8192)
          pages[0] = pages[4096] = ord("n")
          return pages
      def protected(file):
          at = ctypes.c_void_p(libc.mmap(None, 8192, mmap.PROT_READ, mmap.MAP_SHARED, file, None))
          libc.mprotect(at, 8192, mmap.PROT_READ | mmap.PROT_WRITE)
          ctypes.memset(at, ord("n"), 8192)
          return at
      def check(*names):
          for name in names:
              print(name, open(name).read()[:12288:4096])
      """;

  @TempDir Path folder;

  @BeforeAll
  static void needsHosting() {
    Hosting.assumeItWorks();
  }

  private List<String> run(String before, String after) throws IOException {
    Hosting hosting = new Hosting(folder);
    hosting.disk = true;
    hosting.afterPowerLoss = "python3 -c '" + PRELUDE + after + "'";
    Hosting.Result result = hosting.run("python3 -c '" + PRELUDE + before + "'");
    assertThat(result.halt()).isEmpty();
    return result.output().lines().toList();
  }

  @Test
  void exactlyTheSyncedStoresToAMappingSurvive() throws IOException {
    String before =
        """
        stored(make("unsynced"))
        stored(make("range")).flush(4096, 1)
        stored(make("fsync")), os.fsync(os.open("fsync", os.O_RDONLY))
        pages = stored(make("mremap"))
        pages.resize(8 << 20)
        pages[8192] = ord("n")
        pages.flush()
        at = protected(make("mprotect"))
        libc.mprotect(at, 8192, mmap.PROT_READ)
        libc.msync(at, 8192, 4)
        file = make("mprotect-fsync")
        os.ftruncate(file, 0), os.ftruncate(file, 8192), protected(file), os.fsync(file)
        pages = mmap.mmap(make("offset"), 4096, offset=4096)
        pages[0] = ord("n")
        pages.flush()
        """;
    String after =
        """
        check("unsynced", "range", "fsync", "mremap", "mprotect", "mprotect-fsync", "offset")
        """;
    assertThat(run(before, after))
        .containsExactly(
            "unsynced oo",
            "range on",
            "fsync nn",
            "mremap nnn",
            "mprotect nn",
            "mprotect-fsync nn",
            "offset on");
  }

  @Test
  void unsyncedStoresToALargeMappingAreUndone() throws IOException {
    String before =
        """
        file = make("large")
        os.pwrite(file, b"o", 40 << 20), os.fsync(file)
        pages = mmap.mmap(file, 0)
        pages[0] = ord("n")
        pages.flush()
        pages[0] = pages[4096] = pages[8192] = ord("x")
        """;
    assertThat(run(before, "print(open(\"large\", \"rb\").read(12288)[::4096].hex())"))
        .containsExactly("6e6f00");
  }

  @Test
  void syncfsAndTheFlagsOfOneWriteMakeDataDurable() throws IOException {
    String before =
        """
        file = make("syncfs")
        pages = stored(file)
        libc.syncfs(file)
        pages[0] = ord("x")
        os.pwritev(make("dsync"), [b"n"], 0, os.RWF_DSYNC)
        os.pwritev(make("plain"), [b"n"], 0, os.RWF_HIPRI)
        os.copy_file_range(file, make("copied"), 1, 4096, 0)
        """;
    assertThat(run(before, "check(\"syncfs\", \"dsync\", \"plain\", \"copied\")"))
        .containsExactly("syncfs nn", "dsync no", "plain oo", "copied oo");
  }

  @Test
  void aFolderThatComesBackHasItsExtendedAttributes() throws IOException {
    assumeTrue(Files.getFileStore(folder).supportsFileAttributeView("user"));
    String before =
        """
        os.mkdir("d"), os.setxattr("d", "user.a", b"\\0\\xff"), os.setxattr("d", "user.b", b"")
        os.removexattr("d", "user.b"), os.sync(), os.rmdir("d")
        """;
    String after =
        """
        print(os.getxattr("d", "user.a").hex(), "user.b" in os.listxattr("d"))
        """;
    assertThat(run(before, after)).containsExactly("00ff False");
  }

  @Test
  void theFoldersOfRunInheritNothingFromLostFiles() throws IOException {
    String before =
        """
        for number in range(100):
            os.mkdir(f"/run/lost{number}"), os.utime(f"/run/lost{number}", (1, 1))
        for name in os.listdir("/run"):
            os.utime("/run/" + name, (1, 1), follow_symlinks=False)
        """;
    String after =
        """
        print([name for name in os.listdir("/run") if os.lstat("/run/" + name).st_mtime == 1])
        """;
    assertThat(run(before, after)).containsExactly("[]");
  }

  @Test
  void aFileThatComesBackHasItsTimesNumberAndKind() throws IOException {
    String describe =
        """
        for name in sorted(os.listdir(b".")):
            it = os.stat(name)
            print(name, it.st_ino, it.st_mode, it.st_nlink, it.st_mtime_ns, it.st_atime_ns)
        """;
    String before =
        """
        os.mkfifo("fifo"), os.mknod("socket", 0o140600), time.sleep(1), make(b"\\xff")
        os.utime("fifo", ns=(1, 2))
        """
            + describe
            + """
            time.sleep(1), os.unlink("fifo"), os.rename("socket", b"\\xff")
            """;
    List<String> lines = run(before, describe);
    assertThat(lines).hasSize(6).first().asString().endsWith(" 1 2 1");
    assertThat(lines.subList(3, 6)).isEqualTo(lines.subList(0, 3));
  }
}
