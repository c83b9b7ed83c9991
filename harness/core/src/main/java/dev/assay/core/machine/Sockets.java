package dev.assay.core.machine;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;

/** Opens sockets on the current {@link Machine}. */
public final class Sockets {
  private Sockets() {}

  /** Parses {@code host:port}. */
  public static InetSocketAddress address(String text) {
    int colon = text.lastIndexOf(':');
    return new InetSocketAddress(
        text.substring(0, colon), Integer.parseInt(text.substring(colon + 1)));
  }

  /** The limit applies to connecting, and to each read. */
  public static Socket connect(String address, int millis) throws IOException {
    Socket socket = Machine.current().socket();
    try {
      socket.connect(address(address), millis);
      socket.setSoTimeout(millis);
      return socket;
    } catch (IOException e) {
      socket.close();
      throw e;
    }
  }
}
