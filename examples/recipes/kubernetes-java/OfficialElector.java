import io.kubernetes.client.extended.leaderelection.LeaderElectionConfig;
import io.kubernetes.client.extended.leaderelection.LeaderElector;
import io.kubernetes.client.extended.leaderelection.resourcelock.LeaseLock;
import io.kubernetes.client.openapi.ApiClient;
import io.kubernetes.client.util.Config;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** The LeaderElector of Kubernetes' own Java client. A client leads between its two callbacks. */
public final class OfficialElector {
  private static ApiClient client;
  private static CountDownLatch elected;
  private static CountDownLatch deposed;
  private static Runnable resign = () -> {};

  private OfficialElector() {}

  public static void main(String[] arguments) throws IOException {
    Protocol.serve("campaign lead alive resign", OfficialElector::perform);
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

  private static ApiClient open() {
    return Config.fromToken("https://" + System.getenv("ASSAY_ADDRESS"), "assay", false)
        .setConnectTimeout(2_000)
        .setReadTimeout(2_000);
  }

  private static void campaign(String name, String identity) {
    var config =
        new LeaderElectionConfig(
            new LeaseLock("default", name, identity, client),
            Duration.ofSeconds(4),
            Duration.ofMillis(2_600),
            Duration.ofMillis(500));
    var elector = new LeaderElector(config);
    elected = new CountDownLatch(1);
    deposed = new CountDownLatch(1);
    Runnable start = elected::countDown;
    Runnable stop = deposed::countDown;
    var thread = new Thread(() -> elector.run(start, stop));
    resign =
        () -> {
          resign = () -> {};
          thread.interrupt();
          elector.close();
        };
    thread.start();
  }
}
