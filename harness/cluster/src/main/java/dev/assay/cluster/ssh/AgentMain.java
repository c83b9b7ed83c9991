package dev.assay.cluster.ssh;

import dev.assay.cluster.Deadline;
import dev.assay.cluster.packet.HostStack;
import dev.assay.cluster.packet.NetworkStack;
import dev.assay.cluster.packet.NodeGates;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * The agent's process. It heals its host and exits when the harness is gone or silent, or on
 * SIGTERM. If that fails, or the agent is killed, its shell runs it again with {@value #CLEAN}.
 */
public final class AgentMain {
  static final String CLEAN = "--clean";

  /** Precedes the first frame, since a login script may print anything. */
  static final String GREETING = "assay-agent\n";

  /** A lock across users and addresses: only one agent can bind this port. It does not listen. */
  private static final int LOCK_PORT = 61_200;

  /** How long to wait for another agent, which may be about to exit. */
  private static final Duration LOCK_LIMIT = Duration.ofSeconds(10);

  private static final Duration CLOSE_LIMIT = Duration.ofSeconds(6);

  private AgentMain() {}

  /** The arguments are the host's directory, its address, and possibly {@value #CLEAN}. */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    System.setOut(System.err);
    Path directory = Path.of(arguments[0]).toRealPath();
    try (Socket lock = lock(InetAddress.ofLiteral(arguments[1]))) {
      if (lock == null) {
        return;
      }
      Agent.clean(directory);
      if (!List.of(arguments).contains(CLEAN)) {
        serve(directory);
      }
    }
  }

  private static @Nullable Socket lock(InetAddress address)
      throws IOException, InterruptedException {
    if (NetworkInterface.getByInetAddress(address) == null) {
      System.err.println(address.getHostAddress() + " is not an address of this host");
      return null;
    }
    AtomicReference<@Nullable Socket> held = new AtomicReference<>();
    Deadline.Condition bound =
        () -> {
          Socket socket = new Socket();
          try {
            socket.bind(new InetSocketAddress(LOCK_PORT));
            held.set(socket);
          } catch (BindException _) {
            socket.close();
          }
          return socket.isBound();
        };
    if (!Deadline.in(LOCK_LIMIT).poll(bound)) {
      System.err.println(
          "another run is using this host (port "
              + LOCK_PORT
              + "): try later, and name each host only once");
    }
    return held.get();
  }

  private static void serve(Path directory) throws IOException {
    OutputStream out = new FileOutputStream(FileDescriptor.out);
    RpcChannel channel = new RpcChannel(System.in, out, RpcChannel.SILENCE);
    HostStack stack = new HostStack();
    Agent agent = new Agent(directory, stack, channel.remote(HarnessCalls.class));
    channel.serve(AgentCalls.class, agent);
    channel.serve(NetworkStack.class, stack);
    channel.serve(NodeGates.class, stack.gates());
    Runtime.getRuntime().addShutdownHook(new Thread(() -> shutDown(channel, agent)));
    out.write(GREETING.getBytes(StandardCharsets.UTF_8));
    channel.start();
    var _ = channel.closed().join();
    System.exit(0);
  }

  private static void shutDown(RpcChannel channel, Agent agent) {
    channel.close("the agent is exiting");
    FutureTask<Boolean> closing =
        new FutureTask<>(() -> {
          agent.close();
          return true;
        });
    Thread.ofPlatform().daemon().start(closing);
    int status = 1;
    try {
      status = closing.get(CLOSE_LIMIT.toSeconds(), TimeUnit.SECONDS) ? 0 : 1;
    } catch (ExecutionException | TimeoutException | InterruptedException _) {
      // The status makes the shell start the cleanup.
    }
    Runtime.getRuntime().halt(status);
  }
}
