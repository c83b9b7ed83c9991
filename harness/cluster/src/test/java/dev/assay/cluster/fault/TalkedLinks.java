package dev.assay.cluster.fault;

import dev.assay.cluster.Deadline;
import dev.assay.cluster.proxy.EchoServer;
import dev.assay.cluster.proxy.LinkProxy;
import dev.assay.cluster.proxy.Route;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.fault.FaultAction;
import dev.assay.core.fault.FaultAction.Link;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The links of a node, through the proxy of runs, and a peer that talks to the node all the time
 * and looks at what it gets back.
 */
final class TalkedLinks implements AutoCloseable {
  private static final Duration LIMIT = Duration.ofSeconds(20);
  private static final InetAddress HERE = InetAddress.ofLiteral("127.0.0.1");
  private static final String PORT = "talk";
  private final EchoServer far = new EchoServer();
  private final LinkProxy proxy;
  private final List<Link> links;
  private final AtomicLong heard = new AtomicLong();
  private final Queue<String> garbled = new ConcurrentLinkedQueue<>();
  private volatile boolean over;
  private volatile @Nullable Socket socket;

  TalkedLinks(String node, String peer) throws IOException {
    this.links =
        List.of(new Link(peer, node), new Link(node, peer), new Link(FaultAction.CLIENTS, node));
    this.proxy =
        LinkProxy.open(links.stream().map(link -> new Route(link, PORT, far.port())).toList());
    Thread.startVirtualThread(this::talk);
  }

  LinkFaults faults() {
    return new LinkFaults(new ProxyLinks(proxy));
  }

  /** The first one is that which is talked over. */
  List<Link> links() {
    return links;
  }

  private void talk() {
    while (!over) {
      try (Socket own = new Socket(HERE, proxy.port(links.getFirst(), PORT))) {
        socket = own;
        DataInputStream in = new DataInputStream(own.getInputStream());
        DataOutputStream out = new DataOutputStream(own.getOutputStream());
        for (long number = 0; !over; number++) {
          out.writeLong(number);
          long back = in.readLong();
          if (back != number) {
            garbled.add("%d came back as %d".formatted(number, back));
          }
          heard.incrementAndGet();
          Pause.millis(20);
        }
      } catch (IOException _) {
        // Reset: it begins again.
      }
    }
  }

  /** Whether a fault of this kind is in force on the link that is talked over. */
  boolean has(ActionKind kind) {
    Link link = links.getFirst();
    return switch (kind) {
      case CUT -> !proxy.gate(link).open();
      case DELAY -> proxy.gate(link).mostDelayNanos() > 0;
      case LOSS -> proxy.gate(link).lossy();
      case BANDWIDTH -> proxy.gate(link).narrow();
      default -> false;
    };
  }

  /** What is not as it was before all faults. */
  List<String> wrong() throws IOException, InterruptedException {
    List<String> wrong = new ArrayList<>(garbled);
    for (Link link : links) {
      if (!proxy.gate(link).open()
          || proxy.gate(link).narrow()
          || proxy.gate(link).mostHoldNanos() > 0) {
        wrong.add("%s is not as it was".formatted(link));
      }
    }
    long before = heard.get();
    if (!Deadline.in(LIMIT).poll(() -> heard.get() > before + 1)) {
      wrong.add("nothing comes over " + links.getFirst());
    }
    return wrong;
  }

  @Override
  public void close() throws IOException {
    over = true;
    Socket last = socket;
    if (last != null) {
      last.close();
    }
    proxy.close();
    far.close();
  }
}
