package dev.assay.cluster.docker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.cluster.docker.ContainerLayout.RunNetwork;
import dev.assay.cluster.docker.ImageBuilder.RootFileSystem;
import java.util.List;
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
  void aSubnetIsPrivateAndTakesOverNoRoute() {
    String heading = "Iface Destination Gateway Flags RefCnt Use Metric Mask";
    String usual = "eth0 00000000 0100000A 0003 0 0 0 00000000";
    String vpn = "tun0 0000000A 00000000 0001 0 0 0 000000FF";
    String lan = "eth0 00811CAC 00000000 0001 0 0 0 80FFFFFF";
    assertThat(RunNetwork.unrouted(List.of(heading, usual), 1)).startsWith("10.198.129");
    assertThat(RunNetwork.unrouted(List.of(heading, vpn, lan), 1)).startsWith("172.28.130");
    assertThat(new RunNetwork("id", "10.198.7").of(2)).isEqualTo("10.198.7.12");
  }
}
