package dev.assay.simulator;

import dev.assay.ring.link.Transport;
import dev.assay.ring.link.Wire;
import dev.assay.server.client.ClientReply;
import dev.assay.server.client.ClientRequest;
import dev.assay.server.wire.ClientCodec;
import dev.assay.server.wire.Decoded;
import java.util.ArrayDeque;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The simulated transport of a node's router and moves, for one incarnation. It is paused and
 * killed with the node's server of the first ensemble.
 */
final class SimTransport implements Transport {
  private static final long MILLI = 1_000_000;
  private static final long POLL = 10 * MILLI;

  private final List<Ensemble> ensembles;
  private final World world;
  private final SimNode node;
  private final long incarnation;
  private final ArrayDeque<Runnable> held = new ArrayDeque<>();

  SimTransport(List<Ensemble> ensembles, int number) {
    this.ensembles = ensembles;
    world = ensembles.getFirst().world();
    node = ensembles.getFirst().node(number);
    incarnation = node.incarnation();
  }

  boolean alive() {
    return node.up() && node.incarnation() == incarnation;
  }

  /** Runs a task now, or in order after a pause; drops it if the node has died. */
  void run(Runnable task) {
    held.add(task);
    if (held.size() == 1) {
      release();
    }
  }

  private void release() {
    while (alive() && !node.paused() && !held.isEmpty()) {
      held.element().run();
      held.remove();
    }
    if (!alive()) {
      held.clear();
    } else if (!held.isEmpty()) {
      world.after(POLL, this::release);
    }
  }

  @Override
  public void after(long millis, Runnable task) {
    world.after(millis * MILLI, () -> run(task));
  }

  /**
   * Advances the world within this call, so that blocking code needs no thread. A nested caller
   * therefore returns first, which the outer one sees as a pause.
   */
  @Override
  public boolean await(Consumer<Runnable> work, long millis) {
    boolean[] done = {false};
    run(() -> work.accept(() -> done[0] = true));
    var _ = world.runUntil(world.now() + millis * MILLI, () -> done[0] || !alive());
    return done[0];
  }

  @Override
  public void dial(String server, Wire.Receiver receiver) {
    String[] place = server.split(":", -1);
    Ensemble ensemble = ensembles.get(Integer.parseInt(place[1]) - 1);
    // No fault hits a link within a node.
    String from = place[0].equals(node.name()) ? node.name() + "-router" : node.name();
    ClientCodec codec = new ClientCodec();
    End end = new End(from, receiver, reply -> codec.encode((ClientReply) reply));
    Connection link = ensemble.network().connect(from, place[0], end);
    link.establish(
        () -> {
          boolean accepted = ensemble.node(Ensemble.number(place[0])).acceptClient(link);
          if (accepted) {
            end.open(
                link, frame -> link.sendForth(((Decoded.Request) codec.decode(frame)).request()));
          }
          return accepted;
        },
        end::closed);
  }

  void accept(Connection link, Wire.Receiver receiver) {
    ClientFrames frames = new ClientFrames();
    End end = new End(node.name(), receiver, request -> frames.encode((ClientRequest) request));
    link.receiverAtTo(end);
    end.open(link, frame -> link.sendBack(frames.decode(frame)));
  }

  /** This process's end of a connection. Its buffers have no bounds. */
  private final class End implements Wire, Network.Receiver {
    private final String host;
    private final Wire.Receiver receiver;
    private final Function<Object, byte[]> incoming;
    private Consumer<byte[]> outgoing = _ -> {};
    private @Nullable Connection link;
    private boolean over;

    End(String host, Wire.Receiver receiver, Function<Object, byte[]> incoming) {
      this.host = host;
      this.receiver = receiver;
      this.incoming = incoming;
    }

    void open(Connection established, Consumer<byte[]> sender) {
      link = established;
      outgoing = sender;
      run(() -> receiver.opened(this));
    }

    @Override
    public void received(Object message) {
      run(() -> {
        if (!over) {
          byte[] frame = incoming.apply(message);
          world.witness(host, "routes", frame.length);
          receiver.received(frame);
        }
      });
    }

    @Override
    public void closed() {
      run(this::close);
    }

    @Override
    public void send(byte[] frame) {
      if (!over) {
        outgoing.accept(frame);
      }
    }

    @Override
    public void sendLast(byte[] frame) {
      send(frame);
      close();
    }

    @Override
    public boolean writable() {
      return true;
    }

    @Override
    public void read(boolean on) {}

    @Override
    public void close() {
      if (!over) {
        over = true;
        if (link != null) {
          link.closeBy(host);
        }
        after(0, () -> receiver.closed("the connection was closed"));
      }
    }
  }
}
