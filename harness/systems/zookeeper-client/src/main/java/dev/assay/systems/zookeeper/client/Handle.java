package dev.assay.systems.zookeeper.client;

import dev.assay.core.spi.Coordination.Reply;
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
final class Handle extends ZooKeeper {
  private static final Logger LOG = LoggerFactory.getLogger(Handle.class);

  private final SingleHostProvider host;

  private Handle(String address, int timeoutMillis, Watcher watcher, SingleHostProvider host)
      throws IOException {
    super(address, timeoutMillis, watcher, false, host, config());
    this.host = host;
  }

  /** Opens a new session. The watcher may be called before this returns. */
  static Handle open(String address, int timeoutMillis, Watcher watcher) throws IOException {
    return new Handle(address, timeoutMillis, watcher, new SingleHostProvider(address));
  }

  private static ZKClientConfig config() {
    ZKClientConfig config = new ZKClientConfig();
    config.setProperty(ZKClientConfig.ENABLE_CLIENT_SASL_KEY, "false");
    return config;
  }

  /**
   * Drops the connection and resumes the session at that address. The client restores its watches
   * there; a server that is behind the client refuses it.
   */
  void move(String address) {
    try {
      updateServerList(address);
      // The client's thread sleeps until its next ping and misses that its socket was closed. A
      // packet wakes it, and is either lost with the connection or harmless on the next.
      sync("/", (_, _, _) -> {}, null);
    } catch (IOException e) {
      // Closing failed, but the connection is lost anyway and the next uses the new address.
      LOG.debug("session {}: {}", getSessionId(), e.toString());
    }
  }

  /** Whether the current connection is to the requested address. */
  boolean isWhereItShallBe() {
    return host.address().equals(testableRemoteSocketAddress());
  }

  /**
   * After {@code Expired}: whether a server reported it. The client also expires a session itself
   * after 4/3 of the timeout in silence. A server reports expiry as a timeout of zero, which the
   * client stores before notifying; otherwise the last granted timeout remains.
   */
  boolean endedByServer() {
    return getSessionTimeout() <= 0;
  }

  /**
   * Closes the session after all pending requests; later ones fail. Unlike {@link #close}, reports
   * {@code Done}, or {@code Unknown} without confirmation, on the client's event thread.
   */
  void end(Consumer<Reply> answer) {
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

  /**
   * Stops the client without notifying the server, as in a crash, so the session expires. Blocks
   * briefly. Pending requests fail; then the watcher receives {@code Expired} or {@code Closed}.
   */
  void abandon() {
    cnxn.disconnect();
  }

  /** Closes the session, which is slow if the server is unresponsive. */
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
      this.address = parse(address);
    }

    /** Parses {@code host:port}. */
    static InetSocketAddress parse(String address) {
      int colon = address.lastIndexOf(':');
      return new InetSocketAddress(
          address.substring(0, colon), Integer.parseInt(address.substring(colon + 1)));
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
