import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Scanner;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;

/**
 * An embedded Ratis server that serves requests from client.py. Its arguments are the configuration
 * file, the host and port for clients, {@code strong} or {@code weak}, and all peers as {@code
 * host:port}. A peer's id is its host.
 */
public final class Node {
  private static final RaftGroupId GROUP = RaftGroupId.valueOf(new UUID(0, 1));

  private final RaftServer server;
  private final boolean weak;
  private final ClientId client = ClientId.randomId();
  private final AtomicLong calls = new AtomicLong();

  private Node(RaftServer server, boolean weak) {
    this.server = server;
    this.weak = weak;
  }

  public static void main(String[] arguments) throws IOException {
    var properties = new RaftProperties();
    for (String line : Files.readAllLines(Path.of(arguments[0]))) {
      String[] entry = line.split("=", 2);
      properties.set(entry[0], entry[1]);
    }
    List<RaftPeer> peers =
        Arrays.stream(arguments[4].split(","))
            .map(peer -> RaftPeer.newBuilder().setId(peer.split(":")[0]).setAddress(peer).build())
            .toList();
    RaftServer server =
        RaftServer.newBuilder()
            .setServerId(RaftPeerId.valueOf(arguments[1]))
            .setGroup(RaftGroup.valueOf(GROUP, peers))
            .setProperties(properties)
            .setStateMachine(new Registers())
            .setOption(RaftStorage.StartupOption.RECOVER)
            .build();
    try {
      server.start();
    } catch (IOException | RuntimeException e) {
      // Ratis' threads would otherwise keep the process alive, and hide the failed start.
      e.printStackTrace();
      System.exit(1);
    }
    new Node(server, arguments[3].equals("weak"))
        .listen(InetAddress.getByName(arguments[1]), Integer.parseInt(arguments[2]));
  }

  private String answer(String request) throws Exception {
    boolean leads = server.getDivision(GROUP).getInfo().isLeaderReady();
    if (request.startsWith("leads")) {
      return "ok " + leads;
    }
    if (request.startsWith("read")) {
      return submit(
          request,
          weak ? RaftClientRequest.staleReadRequestType(0) : RaftClientRequest.readRequestType());
    }
    // Only this check gives a definite failure. A leader that steps down also returns
    // NotLeaderException for writes that are already in its log.
    return leads ? submit(request, RaftClientRequest.writeRequestType()) : "fail follower";
  }

  /** Submits once. RaftClient is not used, since by default it retries. */
  private String submit(String text, RaftClientRequest.Type type) throws Exception {
    RaftClientRequest request =
        RaftClientRequest.newBuilder()
            .setClientId(client)
            .setCallId(calls.incrementAndGet())
            .setServerId(server.getId())
            .setGroupId(GROUP)
            .setType(type)
            .setMessage(Message.valueOf(text))
            .build();
    RaftClientReply reply = server.submitClientRequestAsync(request).get(10, TimeUnit.SECONDS);
    return reply.isSuccess()
        ? reply.getMessage().getContent().toStringUtf8()
        : "info " + reply.getException().getClass().getSimpleName();
  }

  private void listen(InetAddress host, int port) throws IOException {
    try (var listener = new ServerSocket(port, 50, host)) {
      while (true) {
        Socket socket = listener.accept();
        new Thread(() -> serve(socket)).start();
      }
    }
  }

  private void serve(Socket socket) {
    try (socket;
        var in = new Scanner(socket.getInputStream(), UTF_8)) {
      while (in.hasNextLine()) {
        String answer;
        try {
          answer = answer(in.nextLine());
        } catch (Exception unknown) {
          answer = "info " + unknown.toString().replaceAll("\\s+", " ");
        }
        socket.getOutputStream().write((answer + "\n").getBytes(UTF_8));
      }
    } catch (IOException closed) {
      // The client has disconnected.
    }
  }

  /** Takes no snapshots: a node that restarts replays its whole log. */
  private static final class Registers extends BaseStateMachine {
    private final Map<String, String> values = new ConcurrentHashMap<>();

    @Override
    public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
      LogEntryProto entry = transaction.getLogEntry();
      String answer = execute(entry.getStateMachineLogEntry().getLogData().toStringUtf8());
      updateLastAppliedTermIndex(entry.getTerm(), entry.getIndex());
      return CompletableFuture.completedFuture(Message.valueOf(answer));
    }

    @Override
    public CompletableFuture<Message> query(Message request) {
      String answer = execute(request.getContent().toStringUtf8());
      return CompletableFuture.completedFuture(Message.valueOf(answer));
    }

    private String execute(String request) {
      String[] words = request.split(" ");
      return switch (words[0]) {
        case "read" -> "ok " + values.get(words[1]);
        case "write" -> {
          values.put(words[1], words[2]);
          yield "ok";
        }
        case "cas" -> values.replace(words[1], words[2], words[3]) ? "ok" : "fail mismatch";
        default -> "fail unknown operation";
      };
    }
  }
}
