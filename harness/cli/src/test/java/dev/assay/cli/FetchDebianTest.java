package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class FetchDebianTest {
  /**
   * This apt has no source of Debian, and prints the source that it is given instead of using it.
   */
  private static final String ON_UBUNTU =
      """
      mkdir -p bin && cat > bin/apt-get <<'END'
      #!/bin/sh
      [ "$1" = indextargets ] || { cat etc/apt/sources.list; exit 100; }
      END
      chmod +x bin/apt-get
      PATH=$PWD/bin:$PATH "$ROOT/examples/fetch-debian" trixie out etcd-server
      """;

  @Test
  void withoutASourceOfDebianItAsksForAMirrorAndUsesThat(@TempDir Path folder) throws Exception {
    assumeTrue(
        Files.isReadable(Path.of("/usr/share/keyrings/debian-archive-keyring.gpg"))
            && Files.isExecutable(Path.of("/usr/bin/apt-config")),
        "it needs apt and debian-archive-keyring");
    String root = SourceTree.ofProject().root().toString();
    var unset = Checkout.type(folder, ON_UBUNTU, Map.of("ROOT", root, "DEBIAN_MIRROR", ""));
    assertThat(unset.exitCode()).isEqualTo(75);
    assertThat(unset.text()).contains("no source of Debian", "set DEBIAN_MIRROR");
    Map<String, String> mirror = Map.of("ROOT", root, "DEBIAN_MIRROR", "file:/mirror");
    assertThat(Checkout.type(folder, ON_UBUNTU, mirror).text())
        .contains("] file:/mirror trixie main");
  }
}
