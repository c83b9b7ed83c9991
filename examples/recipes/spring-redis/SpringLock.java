import java.io.IOException;
import java.time.Duration;
import java.util.ConcurrentModificationException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import org.springframework.data.redis.connection.RedisStandaloneConfiguration;
import org.springframework.data.redis.connection.lettuce.LettuceClientConfiguration;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.integration.redis.util.RedisLockRegistry;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;

/** Spring Integration's RedisLockRegistry, with automatic renewal. */
public final class SpringLock {
  private static RedisLockRegistry registry;
  private static Lock held;

  private SpringLock() {}

  public static void main(String[] arguments) throws IOException {
    Protocol.serve("acquire alive release", SpringLock::perform);
  }

  private static RedisLockRegistry open() {
    String[] address = System.getenv("ASSAY_ADDRESS").split(":");
    var connections =
        new LettuceConnectionFactory(
            new RedisStandaloneConfiguration(address[0], Integer.parseInt(address[1])),
            LettuceClientConfiguration.builder().commandTimeout(Duration.ofSeconds(1)).build());
    connections.afterPropertiesSet();
    var scheduler = new ThreadPoolTaskScheduler();
    scheduler.initialize();
    var locks = new RedisLockRegistry(connections, "locks", 3_000);
    locks.setRedisLockType(
        RedisLockRegistry.RedisLockType.valueOf(System.getenv("ASSAY_SET_TYPE")));
    locks.setRenewalTaskScheduler(scheduler);
    return locks;
  }

  private static String perform(String f, Protocol.Request request) throws InterruptedException {
    registry = registry == null ? open() : registry;
    switch (f) {
      case "acquire" -> {
        Lock lock = registry.obtain(request.key());
        held = lock.tryLock(request.waitMillis(), TimeUnit.MILLISECONDS) ? lock : null;
        return held == null ? Protocol.HELD : Protocol.OK;
      }
      case "alive" -> {
        return held == null ? Protocol.EXPIRED : Protocol.OK;
      }
      case "release" -> {
        return release();
      }
      default -> {
        return Protocol.fail("unsupported");
      }
    }
  }

  private static String release() {
    Lock lock = held;
    held = null;
    try {
      if (lock != null) {
        lock.unlock();
      }
      return Protocol.OK;
    } catch (ConcurrentModificationException lost) {
      return Protocol.EXPIRED;
    }
  }
}
