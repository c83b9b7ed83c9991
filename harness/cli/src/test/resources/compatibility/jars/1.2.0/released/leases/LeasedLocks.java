package released.leases;

import dev.assay.plugin.Node;
import dev.assay.plugin.OwnClient;
import dev.assay.plugin.OwnServer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The claims of a lock library. It has no server or client to run. */
public final class LeasedLocks implements OwnServer {
  @Override
  public String name() {
    return "leased-locks";
  }

  @Override
  public Duration lease() {
    return Duration.ofSeconds(3);
  }

  @Override
  public Optional<Duration> lossNoticedWithin() {
    return Optional.of(Duration.ofMillis(700));
  }

  @Override
  public boolean leaseUsesWallClock() {
    return true;
  }

  @Override
  public boolean subjectIsClient() {
    return true;
  }

  @Override
  public List<String> command(Node node) {
    return List.of("sleep", "600");
  }

  @Override
  public boolean ready(String address) {
    return true;
  }

  @Override
  public OwnClient open(String address) {
    throw new UnsupportedOperationException("this plugin has only claims");
  }
}
