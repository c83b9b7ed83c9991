package dev.assay.ring.router;

import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooKeeper;

/** ZooKeeper's own client, connected, with what it was told. */
public final class Client extends ZooKeeper {
  private static final int SESSION_MILLIS = 3_000;
  private static final int DEADLINE_SECONDS = 20;

  private final Events events;

  private static final class Events implements Watcher {
    private final BlockingQueue<KeeperState> states = new LinkedBlockingQueue<>();
    private final BlockingQueue<WatchedEvent> fired = new LinkedBlockingQueue<>();

    @Override
    public void process(WatchedEvent event) {
      if (event.getType() == Event.EventType.None) {
        states.add(event.getState());
      } else {
        fired.add(event);
      }
    }
  }

  private Client(String servers, Events events, long session, byte[] password) throws IOException {
    super(servers, SESSION_MILLIS, events, session, password);
    this.events = events;
  }

  public static Client of(Router router) throws IOException, InterruptedException {
    return to("127.0.0.1:" + router.port());
  }

  public static Client to(String servers) throws IOException, InterruptedException {
    return to(servers, 0, new byte[16]);
  }

  /** Takes a session up. */
  public static Client to(String servers, long session, byte[] password)
      throws IOException, InterruptedException {
    Client client = new Client(servers, new Events(), session, password);
    client.await(KeeperState.SyncConnected);
    return client;
  }

  /** Waits for a state; others before it are passed over. */
  public void await(KeeperState wanted) throws InterruptedException {
    KeeperState state;
    do {
      state =
          Objects.requireNonNull(
              events.states.poll(DEADLINE_SECONDS, TimeUnit.SECONDS), "never " + wanted);
    } while (state != wanted);
  }

  /** The next event of a watch, as its type and path. */
  String event() throws InterruptedException {
    WatchedEvent event =
        Objects.requireNonNull(
            events.fired.poll(DEADLINE_SECONDS, TimeUnit.SECONDS), "no watch fired in time");
    return event.getType() + " " + event.getPath();
  }

  /** The log position in the last reply. */
  public long position() {
    return cnxn.getLastZxid();
  }

  /** How many events were not taken. */
  int eventsLeft() {
    return events.fired.size();
  }

  @Override
  public synchronized void close() {
    try {
      super.close();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
