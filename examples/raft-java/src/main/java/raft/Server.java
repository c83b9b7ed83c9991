package raft;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.microraft.model.message.RaftMessage;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.ObjectInputFilter;
import java.io.Serializable;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/**
 * One node. It reads a request per line, such as "cas KEY 4 6", and answers "ok", "ok RESULT",
 * "fail REASON" if the request will never take effect, or "info REASON" if that is unknown.
 */
public final class Server {
  /** A read waits twice, and the client's timeout is 3 s. */
  private static final Duration TIMEOUT = Duration.ofMillis(1_200);

  private static final String READ_INDEX = "read-index";

  private record Forwarded(Member from, long id, String request) implements Serializable {}

  private record Reply(long id, String answer) implements Serializable {}

  private final Map<Long, CompletableFuture<String>> forwarded = new ConcurrentHashMap<>();
  private final Network network = new Network();
  private final FileStore store;
  private final List<String> founders;
  private final int snapshotEvery;
  private volatile Replica replica;

  private Server(FileStore store, List<String> founders, int snapshotEvery) {
    this.store = store;
    this.founders = founders;
    this.snapshotEvery = snapshotEvery;
    replica = new Replica(store, network, founders, snapshotEvery);
  }

  /** The arguments are DATA HOST PORT HOST,HOST,HOST JOINED SNAPSHOT_EVERY. */
  public static void main(String[] args) throws IOException, ClassNotFoundException {
    Thread.setDefaultUncaughtExceptionHandler((thread, error) -> {
      error.printStackTrace();
      Runtime.getRuntime().halt(1);
    });
    // Java's serialization keeps this example short. Do not use it on a network that others share.
    ObjectInputFilter.Config.setSerialFilter(
        ObjectInputFilter.Config.createFilter("raft.*;io.microraft.**;java.lang.*;java.util.*;!*"));
    String host = args[1];
    var first = new Member(host, Boolean.parseBoolean(args[4]) ? Member.WAITING : Member.FOUNDER);
    var store = new FileStore(Path.of(args[0]).toAbsolutePath(), first);
    var server = new Server(store, List.of(args[3].split(",")), Integer.parseInt(args[5]));
    server.network.receive(host, server::deliver);
    Network.listen(host, Integer.parseInt(args[2]), server::serve);
  }

  private void serve(Socket client) throws IOException {
    var in = new BufferedReader(new InputStreamReader(client.getInputStream(), UTF_8));
    for (String request = in.readLine(); request != null; request = in.readLine()) {
      client.getOutputStream().write((answer(request) + "\n").getBytes(UTF_8));
    }
  }

  private String answer(String request) {
    String[] words = request.split(" ", -1);
    return switch (words[0] + "/" + (words.length - 1)) { // with the number of arguments
      case "write/2", "cas/3", "delete/1", "add/2" -> askLeader(request);
      case "read/1", "elements/1" -> read(request);
      case "leads/0" -> replica.state();
      case "members/0" -> onceCurrent(() -> replica.members());
      case "join/1", "leave/1" -> onceCurrent(() -> await(replica.administer(words[0], words[1])));
      case "transfer/1" -> await(replica.administer(words[0], words[1]));
      default -> "fail malformed";
    };
  }

  /** A linearizable read at any node, by the leader's read index (Raft dissertation, 6.4). */
  private String read(String request) {
    String index = askLeader(READ_INDEX);
    return index.startsWith("ok ")
        ? await(replica.read(request, Long.parseLong(index.substring(3)), TIMEOUT))
        : index;
  }

  /**
   * Answers after a linearizable read. A restarted node does not know that its latest change of
   * members was committed, and has the list from before that change until a leader tells it.
   */
  private String onceCurrent(Supplier<String> answer) {
    String read = read("read ");
    return read.startsWith("ok") ? answer.get() : read;
  }

  private String askLeader(String request) {
    Optional<Member> leader = replica.leader();
    if (leader.isEmpty()) {
      return "fail no leader";
    }
    if (leader.get().equals(replica.self())) {
      return await(lead(request));
    }
    long id = ThreadLocalRandom.current().nextLong(); // a counter would repeat after a restart
    var reply = new CompletableFuture<String>();
    forwarded.put(id, reply);
    network.post(leader.get(), new Forwarded(replica.self(), id, request));
    String answer = await(reply);
    forwarded.remove(id, reply);
    return answer;
  }

  private CompletableFuture<String> lead(String request) {
    return request.equals(READ_INDEX) ? replica.readIndex() : replica.replicate(request);
  }

  @SuppressWarnings("FutureReturnValueIgnored") // the sender times out without a reply
  private void deliver(Network.Envelope envelope) {
    Replica target = become(envelope.to());
    if (!target.self().equals(envelope.to())) {
      return; // for an earlier member on this host
    }
    if (envelope.body() instanceof RaftMessage message) {
      target.handle(message);
    } else if (envelope.body() instanceof Forwarded asked) {
      lead(asked.request())
          .thenAccept(answer -> network.post(asked.from(), new Reply(asked.id(), answer)));
    } else if (envelope.body() instanceof Reply reply) {
      Optional.ofNullable(forwarded.get(reply.id())).ifPresent(one -> one.complete(reply.answer()));
    }
  }

  /** A node learns from the address of a message that the leader has added it as a new member. */
  private synchronized Replica become(Member addressed) {
    if (addressed.generation() > replica.self().generation()) {
      replica.stop();
      try {
        store.reset(addressed);
      } catch (IOException failed) {
        throw new UncheckedIOException(failed);
      }
      replica = new Replica(store, network, founders, snapshotEvery);
    }
    return replica;
  }

  private static String await(CompletableFuture<String> answer) {
    try {
      return answer.get(TIMEOUT.toMillis(), MILLISECONDS);
    } catch (TimeoutException late) {
      return "info timeout";
    } catch (InterruptedException | ExecutionException unexpected) {
      throw new IllegalStateException(unexpected);
    }
  }
}
