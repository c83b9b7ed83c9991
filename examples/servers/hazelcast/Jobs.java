import static java.util.concurrent.TimeUnit.MILLISECONDS;

import com.hazelcast.client.HazelcastClient;
import com.hazelcast.client.config.ClientConfig;
import com.hazelcast.config.NearCacheConfig;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.cp.IAtomicLong;
import com.hazelcast.cp.ISemaphore;
import com.hazelcast.cp.lock.FencedLock;
import com.hazelcast.cp.lock.exception.LockOwnershipLostException;
import com.hazelcast.map.IMap;
import java.io.IOException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;

/**
 * A client program on Hazelcast's own client. Locks, elections and semaphores use the CP subsystem.
 * A member is an entry of a map with a time to live, and a cache is a map's near cache.
 */
public final class Jobs {
  private static final long LEASE_MILLIS = 4_000;
  private static final ScheduledExecutorService TIMER =
      Executors.newSingleThreadScheduledExecutor();

  private static HazelcastInstance client;
  private static Runnable release = () -> {};

  private Jobs() {}

  public static void main(String[] arguments) throws IOException {
    Protocol.serve(
        "acquire acquire-permit alive fence release campaign lead resign announce withdraw discover"
            + " configure view",
        Jobs::perform);
  }

  private static HazelcastInstance open() {
    var config = new ClientConfig();
    config.getNetworkConfig().addAddress(System.getenv("ASSAY_ADDRESS")).setSmartRouting(false);
    config.getNetworkConfig().getAutoDetectionConfig().setEnabled(false);
    config.getConnectionStrategyConfig().getConnectionRetryConfig().setMaxBackoffMillis(1_000);
    config.setProperty("hazelcast.logging.type", "none");
    config.setProperty("hazelcast.client.heartbeat.interval", "1000");
    config.setProperty("hazelcast.client.heartbeat.timeout", "5000");
    config.addNearCacheConfig(new NearCacheConfig("configuration"));
    return HazelcastClient.newHazelcastClient(config);
  }

  private static String perform(String f, Protocol.Request request) throws InterruptedException {
    client = client == null ? open() : client;
    String key = request.key();
    return switch (f) {
      case "acquire", "lead" -> lock(client.getCPSubsystem().getLock(key), request.waitMillis());
      case "acquire-permit" -> permit(client.getCPSubsystem().getSemaphore(key), request);
      // The client reports a lost session only when the lock is used again.
      case "campaign", "alive" -> Protocol.OK;
      case "fence" ->
          fence(client.getCPSubsystem().getAtomicLong(key), Long.parseLong(request.value()));
      case "release", "resign", "withdraw" -> release();
      case "announce" -> announce(client.getMap(key), request.value());
      case "discover" -> Protocol.ok(client.getMap(key).keySet().stream().toList());
      case "configure" -> configure(client.getMap("configuration"), key, request.value());
      case "view" -> Protocol.ok(client.getMap("configuration").get(key));
      default -> Protocol.fail("unsupported");
    };
  }

  private static String lock(FencedLock lock, long millis) {
    release =
        () -> {
          if (lock.isLockedByCurrentThread()) {
            lock.unlock();
          }
        };
    long token = lock.tryLockAndGetFence(millis, MILLISECONDS);
    return token == FencedLock.INVALID_FENCE ? Protocol.HELD : Protocol.ok(token);
  }

  private static String permit(ISemaphore semaphore, Protocol.Request request)
      throws InterruptedException {
    semaphore.init(request.permits());
    if (!semaphore.tryAcquire(request.waitMillis(), MILLISECONDS)) {
      return Protocol.HELD;
    }
    release = semaphore::release;
    return Protocol.OK;
  }

  private static String release() {
    String result = Protocol.OK;
    try {
      release.run();
    } catch (LockOwnershipLostException | IllegalStateException lost) {
      result = Protocol.EXPIRED;
    }
    release = () -> {};
    return result;
  }

  private static String fence(IAtomicLong highest, long token) {
    for (long seen = highest.get(); seen <= token; seen = highest.get()) {
      if (highest.compareAndSet(seen, token)) {
        return Protocol.OK;
      }
    }
    return Protocol.fail("fenced");
  }

  /** A renewal that races with the withdrawal leaves an entry, which then expires. */
  private static String announce(IMap<String, String> members, String id) {
    var renewing =
        TIMER.scheduleWithFixedDelay(
            () -> members.setAsync(id, "", LEASE_MILLIS, MILLISECONDS), 1_000, 1_000, MILLISECONDS);
    release =
        () -> {
          renewing.cancel(false);
          members.delete(id);
        };
    members.set(id, "", LEASE_MILLIS, MILLISECONDS);
    return Protocol.OK;
  }

  private static String configure(IMap<String, String> map, String key, String value) {
    if (value.equals("null")) {
      map.delete(key);
    } else {
      map.set(key, value);
    }
    return Protocol.OK;
  }
}
