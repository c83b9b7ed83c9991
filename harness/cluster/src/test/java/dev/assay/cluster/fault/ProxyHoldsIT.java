package dev.assay.cluster.fault;

import dev.assay.cluster.proxy.LinkProxy;
import dev.assay.cluster.proxy.Route;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.Map;

@SuppressWarnings("NullAway.Init")
final class ProxyHoldsIT extends HoldScenarios {
  private static final InetAddress LOOPBACK = InetAddress.ofLiteral("127.0.0.1");

  private int entrance;

  @Override
  FaultFamily open() throws Exception {
    listener = closing(new ServerSocket(0, 8, LOOPBACK));
    int port = listener.getLocalPort();
    LinkProxy proxy = closing(LinkProxy.open(List.of(new Route(AB, "peer", port))));
    entrance = proxy.port(AB, "peer");
    return new LinkFaults(new ProxyLinks(proxy, new ProxyBypass(Map::of, List.of(port), _ -> {})));
  }

  @Override
  SocketChannel dial() throws Exception {
    return SocketChannel.open(new InetSocketAddress(LOOPBACK, entrance));
  }
}
