import static java.nio.charset.StandardCharsets.UTF_8;

import com.hazelcast.config.Config;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.cp.CPGroup;
import com.hazelcast.cp.CPGroupId;
import com.hazelcast.cp.CPMember;
import com.hazelcast.cp.CPSubsystemManagementService;
import com.hazelcast.cp.IAtomicReference;
import com.hazelcast.map.IMap;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Map;
import java.util.Scanner;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * An embedded Hazelcast member that serves requests from client.py. Its arguments are the
 * configuration file, the host and port for clients, and {@code strong} or {@code weak}.
 */
public final class Node {
  private final HazelcastInstance member;
  private final CPSubsystemManagementService cp;
  private final boolean weak;
  private final Map<String, IAtomicReference<String>> references = new ConcurrentHashMap<>();
  private volatile boolean serving;

  private Node(HazelcastInstance member, boolean weak) {
    this.member = member;
    this.cp = member.getCPSubsystem().getCPSubsystemManagementService();
    this.weak = weak;
  }

  public static void main(String[] arguments) throws Exception {
    Config config = Config.loadFromFile(new File(arguments[0]));
    var node = new Node(Hazelcast.newHazelcastInstance(config), arguments[3].equals("weak"));
    node.joinCpSubsystem();
    node.listen(InetAddress.getByName(arguments[1]), Integer.parseInt(arguments[2]));
  }

  /**
   * A member that restarts has lost its Raft state and is no longer a CP member. As Hazelcast's
   * manual prescribes, this removes its old identity and promotes the new one.
   */
  private void joinCpSubsystem() throws Exception {
    if (!cp.awaitUntilDiscoveryCompleted(90, TimeUnit.SECONDS)) {
      throw new IllegalStateException("the CP subsystem did not form within 90 s");
    }
    if (cp.getLocalCPMember() != null) {
      return;
    }
    for (CPMember earlier : cp.getCPMembers().toCompletableFuture().get()) {
      if (earlier.getAddress().equals(member.getCluster().getLocalMember().getAddress())) {
        cp.removeCPMember(earlier.getUuid()).toCompletableFuture().get();
      }
    }
    cp.promoteToCPMember().toCompletableFuture().get();
  }

  /** A promoted member joins the groups seconds later. Until then, no other member may crash. */
  private boolean isInAllGroups() throws Exception {
    for (CPGroupId id : cp.getCPGroupIds().toCompletableFuture().get()) {
      CPGroup group = cp.getCPGroup(id.getName()).toCompletableFuture().get();
      if (!group.members().contains(cp.getLocalCPMember())) {
        return false;
      }
    }
    return true;
  }

  private String answer(String request) throws Exception {
    if (!serving && !isInAllGroups()) {
      return "fail joining";
    }
    serving = true;
    String[] words = request.split(" ");
    return weak ? onMap(words) : onReference(words);
  }

  private String onReference(String[] words) {
    IAtomicReference<String> reference = references.get(words[1]);
    if (reference == null) {
      // This asks the METADATA group and may block, so it must not hold a lock of the map.
      reference = member.getCPSubsystem().getAtomicReference(words[1]);
      references.put(words[1], reference);
    }
    return switch (words[0]) {
      case "read" -> "ok " + reference.get();
      case "write" -> {
        reference.set(words[2]);
        yield "ok";
      }
      case "cas" -> reference.compareAndSet(words[2], words[3]) ? "ok" : "fail mismatch";
      default -> "fail unknown operation";
    };
  }

  private String onMap(String[] words) {
    IMap<String, String> map = member.getMap("registers");
    return switch (words[0]) {
      case "read" -> "ok " + map.get(words[1]);
      case "write" -> {
        map.set(words[1], words[2]);
        yield "ok";
      }
      case "cas" -> map.replace(words[1], words[2], words[3]) ? "ok" : "fail mismatch";
      default -> "fail unknown operation";
    };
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
}
