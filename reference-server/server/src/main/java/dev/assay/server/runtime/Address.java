package dev.assay.server.runtime;

import io.netty.util.NetUtil;
import java.net.InetSocketAddress;

/** A host and a port, written {@code host:port} or {@code [::1]:port}. */
record Address(String host, int port) {
  static final int MAX_PORT = 65535;
  static final String LOOPBACK = "127.0.0.1";

  Address {
    if (port < 0 || port > MAX_PORT) {
      throw new IllegalArgumentException("invalid port: " + port);
    }
    if (host.isEmpty()) {
      throw new IllegalArgumentException("the host is missing");
    }
  }

  /** Throws {@link IllegalArgumentException} on malformed text. */
  static Address parse(String text) {
    int colon = text.lastIndexOf(':');
    if (colon < 0) {
      throw new IllegalArgumentException("not host:port: " + text);
    }
    return new Address(host(text.substring(0, colon)), port(text.substring(colon + 1)));
  }

  static String host(String text) {
    boolean bracketed = text.startsWith("[") && text.endsWith("]");
    return bracketed ? text.substring(1, text.length() - 1) : text;
  }

  /** The constructor checks the range. */
  static int port(String text) {
    try {
      return Integer.parseInt(text);
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException("invalid port: " + text, e);
    }
  }

  /** Leaves a host name unresolved, so that each connection attempt resolves it again. */
  InetSocketAddress unresolved() {
    boolean number = NetUtil.createByteArrayFromIpAddressString(host) != null;
    return number ? resolved() : InetSocketAddress.createUnresolved(host, port);
  }

  /** Resolves the host now, for listening. */
  InetSocketAddress resolved() {
    return new InetSocketAddress(host, port);
  }

  @Override
  public String toString() {
    return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
  }
}
