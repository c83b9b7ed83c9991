package dev.assay.cluster.linux;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RunEntriesTest {
  @TempDir private Path folder;

  private void create(String... names) throws IOException {
    for (String name : names) {
      Path file = folder.resolve("machine").resolve(name);
      Files.createDirectories(file.resolveSibling(""));
      Files.writeString(file, name);
    }
  }

  private Path mirrored() throws IOException {
    Path node = Files.createDirectory(folder.resolve("node"));
    try (Stream<Path> entries = Files.list(folder.resolve("machine"))) {
      for (Path entry : entries.toList()) {
        RunEntries.mirror(entry, node.resolve(entry.getFileName()), node.relativize(entry), 5432);
      }
    }
    return node;
  }

  @Test
  void aNodeReachesTheFilesAndSocketsOfTheMachinesServices() throws IOException {
    create("resolve/stub.conf", "lock/subsys/one", "../outside");
    Files.createSymbolicLink(folder.resolve("machine/relative"), Path.of("../outside"));
    try (ServerSocketChannel service = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
      service.bind(UnixDomainSocketAddress.of(folder.resolve("machine/s.sock")));
      Path node = mirrored();
      create("resolve/later.conf");
      assertThat(node.resolve("resolve/later.conf")).hasContent("resolve/later.conf");
      assertThat(node.resolve("lock/subsys/one")).hasContent("lock/subsys/one");
      assertThat(node.resolve("relative")).hasContent("../outside");
      SocketChannel.open(UnixDomainSocketAddress.of(node.resolve("s.sock"))).close();
    }
  }

  @Test
  void aNodeHasNoPidFileOrLockOfTheMachineAndKeepsItsOwnToItself() throws IOException {
    create("db.pid", "db/.s.5432", "db/.s.5432.lock", "lock/db.lock");
    Files.setAttribute(folder.resolve("machine/db"), "unix:mode", 0770);
    Path node = mirrored();
    assertThat(node.resolve("db.pid")).doesNotExist();
    assertThat(node.resolve("lock")).isEmptyDirectory();
    assertThat(node.resolve("db")).isEmptyDirectory();
    assertThat(Files.getPosixFilePermissions(node.resolve("db")))
        .isEqualTo(Files.getPosixFilePermissions(folder.resolve("machine/db")));
  }
}
