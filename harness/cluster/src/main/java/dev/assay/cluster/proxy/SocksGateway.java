package dev.assay.cluster.proxy;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A SOCKS5 proxy (RFC 1928, CONNECT only, no authentication) that hands one node's connections to
 * its routes. It reports success at once; an unreachable peer shows only later, as on a lossy
 * network.
 */
final class SocksGateway implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(SocksGateway.class);
  private static final int HANDSHAKE_MILLIS = 5_000;
  private static final int VERSION = 5;
  private static final int CONNECT = 1;
  private static final int UNREACHABLE = 4;

  private final Map<String, RouteListener> byAddress;
  private final LocalPort listener;

  /** The keys of {@code byAddress} are {@code host:port}. */
  SocksGateway(Map<String, RouteListener> byAddress) throws IOException {
    this.byAddress = Map.copyOf(byAddress);
    listener =
        new LocalPort(
            "gateway",
            socket -> Thread.ofVirtual().name("gateway-handshake").start(() -> serve(socket)));
  }

  int port() {
    return listener.number();
  }

  private void serve(Socket socket) {
    try {
      socket.setSoTimeout(HANDSHAKE_MILLIS);
      RouteListener entrance = shakeHands(socket);
      socket.setSoTimeout(0);
      if (entrance == null) {
        socket.close();
      } else {
        entrance.serve(socket);
      }
    } catch (IOException e) {
      LOG.debug("a handshake failed: {}", e.toString());
      Connection.close(socket, false);
    }
  }

  private @Nullable RouteListener shakeHands(Socket socket) throws IOException {
    DataInputStream in = new DataInputStream(socket.getInputStream());
    OutputStream out = socket.getOutputStream();
    require(in.readUnsignedByte() == VERSION, "not SOCKS5");
    in.skipNBytes(in.readUnsignedByte());
    out.write(new byte[] {VERSION, 0});
    require(in.readUnsignedByte() == VERSION, "not SOCKS5");
    boolean connects = in.readUnsignedByte() == CONNECT;
    in.skipNBytes(1);
    String address = host(in) + ":" + in.readUnsignedShort();
    RouteListener entrance = connects ? byAddress.get(address) : null;
    if (entrance == null) {
      LOG.warn("a node tried to connect to {}, which is not the address of another node", address);
    }
    int answer = entrance == null ? UNREACHABLE : 0;
    out.write(new byte[] {VERSION, (byte) answer, 0, 1, 0, 0, 0, 0, 0, 0});
    return entrance;
  }

  private static String host(DataInputStream in) throws IOException {
    int kind = in.readUnsignedByte();
    int length =
        switch (kind) {
          case 1 -> 4;
          case 3 -> in.readUnsignedByte();
          case 4 -> 16;
          default -> throw new IOException("unknown address type: " + kind);
        };
    byte[] bytes = in.readNBytes(length);
    return kind == 3
        ? new String(bytes, StandardCharsets.US_ASCII)
        : InetAddress.getByAddress(bytes).getHostAddress();
  }

  private static void require(boolean holds, String otherwise) throws IOException {
    if (!holds) {
      throw new IOException(otherwise);
    }
  }

  @Override
  public void close() {
    listener.close();
  }
}
