package dev.assay.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.assay.plugin.app.Hold;
import dev.assay.plugin.app.Locks;
import dev.assay.plugin.app.Servers;
import dev.assay.plugin.app.Supports;
import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** A reentrant lock on Redis. The setting {@code bug} gives it a mistake that needs one habit. */
@Supports({
  Supports.Habit.CANCELLATION,
  Supports.Habit.REENTRANCY,
  Supports.Habit.SHARING,
  Supports.Habit.POOL
})
final class RedisLocks implements Locks {
  private static final String IF_OWNER =
      "if redis.call('get',KEYS[1])==ARGV[1] then return redis.call(%s) end return 0";

  private final Servers servers;
  private final String bug;
  private final long lease;
  private final Map<Thread, Socket> sockets = new ConcurrentHashMap<>();
  private final Map<Thread, Grant> grants = new ConcurrentHashMap<>();
  private final Set<Grant> renewed = ConcurrentHashMap.newKeySet();
  private volatile long usedNanos = System.nanoTime();

  private static final class Grant {
    final String name;
    final String token = UUID.randomUUID().toString();
    volatile long untilNanos;
    int count = 1;

    Grant(String name) {
      this.name = name;
    }
  }

  RedisLocks(Servers servers) {
    this.servers = servers;
    this.bug = servers.setting("bug");
    this.lease = servers.lease().toMillis();
    var _ =
        Executors.newSingleThreadScheduledExecutor()
            .scheduleWithFixedDelay(this::renew, 0, lease / 4, TimeUnit.MILLISECONDS);
  }

  @Override
  public Optional<Hold> acquire(String name, Duration wait) throws Exception {
    Grant own = grants.get(Thread.currentThread());
    if (own != null) {
      own.count++;
      return Optional.of(hold(own));
    }
    Grant grant = new Grant(name);
    for (long end = System.nanoTime() + wait.toNanos();
        !take(grant);
        Thread.sleep(bug.equals("wake-up") ? lease : 20)) {
      if (System.nanoTime() > end) {
        return Optional.empty();
      }
    }
    renewed.add(grant);
    if (bug.equals("cancellation") && Thread.interrupted()) {
      throw new InterruptedException();
    }
    grants.put(Thread.currentThread(), grant);
    return Optional.of(hold(grant));
  }

  private boolean take(Grant grant) throws IOException {
    usedNanos = usedNanos == 0 ? 0 : System.nanoTime();
    grant.untilNanos = System.nanoTime() + lease * 1_000_000;
    return call("SET", grant.name, grant.token, "NX", "PX", "" + lease).equals("+OK");
  }

  private Hold hold(Grant grant) {
    return Hold.of(() -> System.nanoTime() < grant.untilNanos, () -> release(grant));
  }

  private void release(Grant grant) throws IOException {
    if (--grant.count == 0) {
      grants.remove(Thread.currentThread());
      renewed.removeIf(it -> it.equals(grant) || bug.equals("sharing"));
    }
    if (grant.count == 0 || bug.equals("reentrancy")) {
      var _ = call("EVAL", IF_OWNER.formatted("'del',KEYS[1]"), "1", grant.name, grant.token);
    }
  }

  private void renew() {
    long now = System.nanoTime();
    usedNanos = usedNanos == 0 || renewed.isEmpty() ? usedNanos : now;
    if (bug.equals("quiet") && now - usedNanos > 2_500_000 * lease) {
      usedNanos = 0;
    }
    for (Grant grant : usedNanos == 0 ? Set.<Grant>of() : renewed) {
      String script = IF_OWNER.formatted("'pexpire',KEYS[1]," + lease);
      try {
        if (now < grant.untilNanos
            && call("EVAL", script, "1", grant.name, grant.token).equals(":1")
            && System.nanoTime() < grant.untilNanos) {
          grant.untilNanos = now + lease * 1_000_000;
        }
      } catch (IOException _) {
        // The next round tries again, and the lease ends if that fails too.
      }
    }
  }

  /** Returns the first line of the reply, which is all of it. */
  private String call(String... words) throws IOException {
    Socket socket = sockets.remove(Thread.currentThread());
    socket = socket == null ? connect() : socket;
    try {
      StringBuilder request = new StringBuilder("*" + words.length + "\r\n");
      Stream.of(words).forEach(it -> request.append("$" + it.length() + "\r\n" + it + "\r\n"));
      socket.getOutputStream().write(request.toString().getBytes(UTF_8));
      String reply =
          new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8)).readLine();
      if (reply == null) {
        throw new EOFException();
      }
      sockets.put(Thread.currentThread(), socket);
      return reply;
    } catch (IOException broken) {
      socket.close();
      throw broken;
    }
  }

  private Socket connect() throws IOException {
    URI server = URI.create("redis://" + servers.addresses().getFirst());
    Socket socket = new Socket();
    socket.setSoTimeout((int) lease * 2);
    socket.connect(new InetSocketAddress(server.getHost(), server.getPort()), (int) lease / 2);
    return socket;
  }
}
