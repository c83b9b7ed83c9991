import dev.assay.plugin.app.Elections;
import dev.assay.plugin.app.Hold;
import dev.assay.plugin.app.Leadership;
import dev.assay.plugin.app.Locks;
import dev.assay.plugin.app.Servers;
import dev.assay.plugin.app.Supports;
import dev.assay.plugin.app.Supports.Habit;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import org.springframework.data.redis.connection.RedisStandaloneConfiguration;
import org.springframework.data.redis.connection.lettuce.LettuceClientConfiguration;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.integration.leader.Context;
import org.springframework.integration.leader.DefaultCandidate;
import org.springframework.integration.redis.util.RedisLockRegistry;
import org.springframework.integration.support.leader.LockRegistryLeaderInitiator;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;

/** Spring Integration's RedisLockRegistry with automatic renewal, and its election on that. */
@Supports({Habit.CANCELLATION, Habit.REENTRANCY, Habit.SHARING, Habit.POOL})
public final class SpringRecipes implements Locks, Elections {
  private final RedisLockRegistry registry;

  public SpringRecipes(Servers servers) {
    String[] address = servers.addresses().getFirst().split(":");
    var connections =
        new LettuceConnectionFactory(
            new RedisStandaloneConfiguration(address[0], Integer.parseInt(address[1])),
            LettuceClientConfiguration.builder().commandTimeout(Duration.ofSeconds(1)).build());
    connections.afterPropertiesSet();
    var scheduler = new ThreadPoolTaskScheduler();
    scheduler.initialize();
    registry = new RedisLockRegistry(connections, "locks", servers.lease().toMillis());
    registry.setRedisLockType(RedisLockRegistry.RedisLockType.valueOf(servers.setting("type")));
    registry.setRenewalTaskScheduler(scheduler);
  }

  @Override
  public Optional<Hold> acquire(String name, Duration wait) throws InterruptedException {
    Lock lock = registry.obtain(name);
    return lock.tryLock(wait.toMillis(), TimeUnit.MILLISECONDS)
        ? Optional.of(Hold.of(() -> true, lock::unlock))
        : Optional.empty();
  }

  @Override
  public AutoCloseable campaign(String name, Leadership leadership) {
    var candidate =
        new DefaultCandidate(UUID.randomUUID().toString(), name) {
          @Override
          public void onGranted(Context context) {
            leadership.gained();
          }

          @Override
          public void onRevoked(Context context) {
            leadership.lost();
          }
        };
    var initiator = new LockRegistryLeaderInitiator(registry, candidate);
    initiator.start();
    return initiator::destroy;
  }
}
