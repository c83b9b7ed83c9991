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
      mkdir bin && cat > bin/apt-get <<'END'
      #!/bin/sh
      [ "$1" = indextargets ] || { cat etc/apt/sources.list; exit 100; }
      END
      chmod +x bin/apt-get
      DEBIAN_MIRROR= PATH=$PWD/bin:$PATH "$ROOT/examples/fetch-debian" trixie out etcd-server
      """;

  @Test
  void withoutASourceOfDebianItUsesTheMainMirror(@TempDir Path folder) throws Exception {
    assumeTrue(
        Files.isReadable(Path.of("/usr/share/keyrings/debian-archive-keyring.gpg"))
            && Files.isExecutable(Path.of("/usr/bin/apt-config")),
        "it needs apt and debian-archive-keyring");
    String root = SourceTree.ofProject().root().toString();
    assertThat(Checkout.type(folder, ON_UBUNTU, Map.of("ROOT", root)).text())
        .contains("] http://deb.debian.org/debian trixie main", "or set DEBIAN_MIRROR");
  }
}
