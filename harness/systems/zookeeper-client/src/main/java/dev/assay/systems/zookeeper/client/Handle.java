package dev.assay.systems.zookeeper.client;

import dev.assay.core.machine.Sockets;
import dev.assay.core.spi.Coordination.Reply;
import dev.assay.core.spi.Coordination.Request;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.function.Consumer;
import org.apache.zookeeper.AsyncCallback;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.HostProvider;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.proto.ReplyHeader;
import org.apache.zookeeper.proto.RequestHeader;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** ZooKeeper's client, pinned to one address and extended beyond its public API. */
final class Handle extends ZooKeeper implements SessionHandle {
  private static final Logger LOG = LoggerFactory.getLogger(Handle.class);

  private final SingleHostProvider host;
  private final boolean plainCreate;

  private Handle(
      String address,
      int timeoutMillis,
      Watcher watcher,
      SingleHostProvider host,
      boolean plainCreate)
      throws IOException {
    super(address, timeoutMillis, watcher, false, host, config());
    this.host = host;
    this.plainCreate = plainCreate;
  }

  /** Opens a new session. The watcher may be called before this returns. */
  static Handle open(String address, int timeoutMillis, Watcher watcher, boolean plainCreate)
      throws IOException {
    return new Handle(
        address, timeoutMillis, watcher, new SingleHostProvider(address), plainCreate);
  }

  private static ZKClientConfig config() {
    ZKClientConfig config = new ZKClientConfig();
    config.setProperty(ZKClientConfig.ENABLE_CLIENT_SASL_KEY, "false");
    return config;
  }

  @Override
  public void send(Request request, Consumer<Reply> completion) {
    new Calls(this, plainCreate).send(request, completion);
  }

  @Override
  public boolean isConnected() {
    return getState().isConnected();
  }

  @Override
  public void move(Place place) {
    try {
      updateServerList(place.address());
      // The client's thread sleeps until its next ping and misses that its socket was closed. A
      // packet wakes it, and is either lost with the connection or harmless on the next.
      sync("/", (_, _, _) -> {}, null);
    } catch (IOException e) {
      // Closing failed, but the connection is lost anyway and the next uses the new address.
      LOG.debug("session {}: {}", getSessionId(), e.toString());
    }
  }

  @Override
  public boolean isWhereItShallBe() {
    return host.address().equals(testableRemoteSocketAddress());
  }

  @Override
  public void end(Consumer<Reply> answer) {
    RequestHeader header = new RequestHeader();
    header.setType(ZooDefs.OpCode.closeSession);
    AsyncCallback.VoidCallback callback =
        (code, _, _) ->
            answer.accept(
                code == KeeperException.Code.OK.intValue()
                    ? new Reply.Done(null, null, null)
                    : new Reply.Unknown("closing the session returned code " + code));
    cnxn.queuePacket(header, new ReplyHeader(), null, null, callback, null, null, null, null);
  }

  @Override
  public void abandon() {
    cnxn.disconnect();
  }

  @Override
  public synchronized void close() {
    try {
      super.close();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * A handle's single address. With one address, the client's own provider would pause a second
   * before each attempt and would not reconnect when given its current address.
   */
  static final class SingleHostProvider implements HostProvider {
    private volatile InetSocketAddress address;

    SingleHostProvider(String address) {
      this.address = Sockets.address(address);
    }

    InetSocketAddress address() {
      return address;
    }

    @Override
    public int size() {
      return 1;
    }

    @Override
    public InetSocketAddress next(long spinDelay) {
      return address;
    }

    @Override
    public void onConnected() {}

    /** Takes one unresolved address and drops the connection, even to the same address. */
    @Override
    public boolean updateServerList(
        Collection<InetSocketAddress> addresses, InetSocketAddress current) {
      InetSocketAddress next = addresses.iterator().next();
      address = new InetSocketAddress(next.getHostString(), next.getPort());
      return true;
    }
  }
}
