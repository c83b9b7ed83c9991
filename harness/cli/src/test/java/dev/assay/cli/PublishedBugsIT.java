package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.cluster.disk.NodeDisk;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Published bugs on real releases, which Maven fetches. */
@Tag("release")
class PublishedBugsIT {
  @Test
  void aHeldCallBugAndAnUpgradeBugReproduceAndTheirFixesPass(@TempDir Path folder)
      throws Exception {
    assumeTrue(NodeDisk.lack(false).isEmpty(), NodeDisk.lack(false));
    Path checkout = folder.toRealPath().resolve("checkout");
    var _ = Checkout.create(checkout);
    Checkout.Said said = Checkout.type(checkout, "./assay bugs published 2355 3644", Map.of());
    assertThat(said.exitCode()).as(said.text()).isZero();
    assertThat(said.text()).contains("absent from the fixed release: 2 of 2");
  }
}
