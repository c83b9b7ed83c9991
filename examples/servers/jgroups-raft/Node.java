import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Map;
import java.util.Scanner;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jgroups.JChannel;
import org.jgroups.raft.RaftHandle;
import org.jgroups.raft.StateMachine;

/**
 * An embedded jgroups-raft member that serves requests from client.py. Its arguments are the
 * protocol stack's file, the host and port for clients, and {@code strong} or {@code weak}.
 */
public final class Node {
  private final Registers registers = new Registers();
  private final RaftHandle raft;
  private final boolean weak;

  private Node(JChannel channel, boolean weak) {
    this.raft = new RaftHandle(channel, registers);
    this.weak = weak;
  }

  public static void main(String[] arguments) throws Exception {
    try (var channel = new JChannel(arguments[0])) {
      var node = new Node(channel, arguments[3].equals("weak"));
      channel.connect("assay");
      node.listen(InetAddress.getByName(arguments[1]), Integer.parseInt(arguments[2]));
    }
  }

  private String answer(String request) throws Exception {
    if (request.startsWith("leads")) {
      return "ok " + raft.isLeader();
    }
    if (weak && request.startsWith("read")) {
      return registers.execute(request);
    }
    if (raft.leader() == null) {
      return "fail no leader";
    }
    // Reads go through the log too. REDIRECT forwards the entry to the leader, once.
    byte[] entry = request.getBytes(UTF_8);
    return new String(raft.set(entry, 0, entry.length, 10, TimeUnit.SECONDS), UTF_8);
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

  private static final class Registers implements StateMachine {
    private final Map<String, String> values = new ConcurrentHashMap<>();

    @Override
    public byte[] apply(byte[] data, int offset, int length, boolean answered) {
      return execute(new String(data, offset, length, UTF_8)).getBytes(UTF_8);
    }

    @Override
    public void writeContentTo(DataOutput out) throws IOException {
      out.writeInt(values.size());
      for (Map.Entry<String, String> entry : values.entrySet()) {
        out.writeUTF(entry.getKey());
        out.writeUTF(entry.getValue());
      }
    }

    @Override
    public void readContentFrom(DataInput in) throws IOException {
      values.clear();
      for (int left = in.readInt(); left > 0; left--) {
        values.put(in.readUTF(), in.readUTF());
      }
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
