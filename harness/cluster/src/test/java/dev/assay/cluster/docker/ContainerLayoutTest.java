package dev.assay.cluster.docker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.cluster.docker.ContainerLayout.RunNetwork;
import dev.assay.cluster.docker.ImageBuilder.RootFileSystem;
import org.junit.jupiter.api.Test;

final class ContainerLayoutTest {
  @Test
  void aLocalProcessWithThePidThatTheEngineReportsIsNotTakenForTheContainer() {
    assertThat(ContainerNode.isIn(ProcessHandle.current().pid(), "5e".repeat(32))).isFalse();
  }

  @Test
  void findsTheLibrariesThatALoaderNames() {
    String said =
        """
        /tmp/x/java/lib/libnet.so:
        \tlinux-vdso.so.1 (0x00007ffd0b9e2000)
        \tlibjvm.so => not found
        \tlibjava.so => /tmp/x/java/lib/libjava.so (0x00007f1)
        \tlibc.so.6 => /lib/libc.so.6 (0x00007f2)
        \t/lib64/ld-linux-x86-64.so.2 (0x00007f3)
        """;
    assertThat(RootFileSystem.found(said, "/tmp/x/java"))
        .containsExactly("/lib/libc.so.6", "/lib64/ld-linux-x86-64.so.2");
  }

  @Test
  void everySubnetIsInTheRangeReservedForTesting() {
    assertThat(RunNetwork.prefix(0)).isEqualTo("198.18.0");
    assertThat(RunNetwork.prefix(300)).isEqualTo("198.19.44");
    assertThat(new RunNetwork("id", "198.18.7").of(2)).isEqualTo("198.18.7.12");
  }
}
