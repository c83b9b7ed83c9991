import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.extended.leaderelection.LeaderCallbacks;
import io.fabric8.kubernetes.client.extended.leaderelection.LeaderElectionConfigBuilder;
import io.fabric8.kubernetes.client.extended.leaderelection.resourcelock.LeaseLock;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Fabric8's LeaderElector on a Lease. A client leads between its two callbacks. */
public final class Fabric8Elector {
  private static KubernetesClient client;
  private static CountDownLatch elected;
  private static CountDownLatch deposed;
  private static Runnable resign = () -> {};

  private Fabric8Elector() {}

  public static void main(String[] arguments) throws IOException {
    Protocol.serve("campaign lead alive resign", Fabric8Elector::perform);
  }

  private static String perform(String f, Protocol.Request request) throws InterruptedException {
    client = client == null ? open() : client;
    switch (f) {
      case "campaign" -> campaign(request.key(), "candidate" + request.value());
      case "lead" -> {
        if (!elected.await(request.waitMillis(), TimeUnit.MILLISECONDS)) {
          return Protocol.HELD;
        }
      }
      case "alive" -> {
        return deposed.getCount() == 0 ? Protocol.EXPIRED : Protocol.OK;
      }
      case "resign" -> resign.run();
      default -> {
        return Protocol.fail("unsupported");
      }
    }
    return Protocol.OK;
  }

  private static KubernetesClient open() {
    var config =
        new ConfigBuilder(Config.empty())
            .withMasterUrl("https://" + System.getenv("ASSAY_ADDRESS"))
            .withOauthToken("assay")
            .withTrustCerts(true)
            .withDisableHostnameVerification(true)
            .withRequestTimeout(2_000)
            .withConnectionTimeout(2_000)
            .build();
    return new KubernetesClientBuilder().withConfig(config).build();
  }

  private static void campaign(String name, String identity) {
    elected = new CountDownLatch(1);
    deposed = new CountDownLatch(1);
    var config =
        new LeaderElectionConfigBuilder()
            .withName(name)
            .withLock(new LeaseLock("default", name, identity))
            .withLeaseDuration(Duration.ofSeconds(4))
            .withRenewDeadline(Duration.ofMillis(2_600))
            .withRetryPeriod(Duration.ofMillis(500))
            .withReleaseOnCancel()
            .withLeaderCallbacks(
                new LeaderCallbacks(elected::countDown, deposed::countDown, leader -> {}))
            .build();
    var running = client.leaderElector().withConfig(config).build().start();
    resign = () -> running.cancel(true);
  }
}
