import dev.assay.plugin.app.Hold;
import dev.assay.plugin.app.Locks;
import dev.assay.plugin.app.ReadWriteLocks;
import dev.assay.plugin.app.Servers;
import dev.assay.plugin.app.Supports;
import dev.assay.plugin.app.Supports.Habit;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.redisson.Redisson;
import org.redisson.api.RLock;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;

/** Redisson's locks, which its watchdog renews. */
@Supports({Habit.CANCELLATION, Habit.REENTRANCY, Habit.SHARING, Habit.POOL})
public final class RedissonRecipes implements Locks, ReadWriteLocks {
  private final RedissonClient redisson;
  private final boolean fair;

  public RedissonRecipes(Servers servers) {
    Config config = new Config().setLockWatchdogTimeout(servers.lease().toMillis());
    config.setThreads(2).setNettyThreads(2);
    config
        .useSingleServer()
        .setAddress("redis://" + servers.addresses().getFirst())
        .setConnectionMinimumIdleSize(2)
        .setTimeout(1_000);
    redisson = Redisson.create(config);
    fair = servers.setting("type").equals("fair");
  }

  @Override
  public Optional<Hold> acquire(String name, Duration wait) throws InterruptedException {
    return take(fair ? redisson.getFairLock(name) : redisson.getLock(name), wait);
  }

  @Override
  public Optional<Hold> acquireRead(String name, Duration wait) throws InterruptedException {
    return take(redisson.getReadWriteLock(name).readLock(), wait);
  }

  @Override
  public Optional<Hold> acquireWrite(String name, Duration wait) throws InterruptedException {
    return take(redisson.getReadWriteLock(name).writeLock(), wait);
  }

  private static Optional<Hold> take(RLock lock, Duration wait) throws InterruptedException {
    return lock.tryLock(wait.toMillis(), TimeUnit.MILLISECONDS)
        ? Optional.of(Hold.of(() -> true, lock::unlock))
        : Optional.empty();
  }
}
