package dev.assay.server.node;

import dev.assay.server.broadcast.AtomicBroadcast;
import dev.assay.server.bug.SeededBug;
import dev.assay.server.client.ClientRequest;
import dev.assay.server.env.Env;
import dev.assay.server.tree.Guess;
import dev.assay.server.tree.StateMachine;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;

/** Clients with seeded bugs. */
final class FaultyClients extends Clients {
  private final Env env;
  private final Set<SeededBug> bugs;
  private final StateMachine machine;
  private final AtomicBroadcast broadcast;

  /** Sessions whose connection to this node is gone. */
  private final SessionExpiry departed;

  /** Per connection, the sequence number of its newest pending write half a tick ago. */
  private final TreeMap<Long, Long> newestOpen = new TreeMap<>();

  FaultyClients(
      Env env,
      ServerSettings settings,
      Parts parts,
      StateMachine machine,
      AtomicBroadcast broadcast,
      SessionTouches touches) {
    super(env, settings, parts, machine, broadcast, touches);
    this.env = env;
    this.bugs = settings.bugs();
    this.machine = machine;
    this.broadcast = broadcast;
    this.departed = new SessionExpiry(settings);
  }

  @Override
  void gone(long id) {
    Connection connection = table.find(id);
    if (connection != null && bugs.contains(SeededBug.EXPIRY_NOT_REPLICATED)) {
      departed.alive(machine.state().sessions().get(connection.session()), env.nanos());
    }
    super.gone(id);
  }

  @Override
  void beat() {
    super.beat();
    if (bugs.contains(SeededBug.WRITE_REPEATED)) {
      repeatWrites();
    }
    if (bugs.contains(SeededBug.TTL_BY_OWN_CLOCK)) {
      long now = env.wallMillis();
      for (String path : machine.state().over(now)) {
        watches.fire(Guess.deleteAlone(machine, path, now).changes());
      }
    }
    for (long session : departed.expired(env.nanos())) {
      departed.ended(session);
      watches.fire(Guess.endAlone(machine, session).changes());
    }
  }

  /** Once per tick, resubmits the writes that were pending half a tick ago. */
  private void repeatWrites() {
    if (newestOpen.isEmpty()) {
      for (Connection connection : table.all()) {
        if (!connection.submitted.isEmpty()) {
          newestOpen.put(connection.id, connection.submitted.getLast().sequence);
        }
      }
      return;
    }
    for (Connection connection : table.all()) {
      long newest = newestOpen.getOrDefault(connection.id, 0L);
      for (PendingRequest.Write write : List.copyOf(connection.submitted)) {
        if (write.sequence <= newest) {
          broadcast.submit(pipeline.encoded(connection, write.sequence, write.request));
        }
      }
    }
    newestOpen.clear();
  }

  @Override
  void activate() {
    super.activate();
    departed.lead(List.of(), env.nanos());
  }

  @Override
  void deactivate() {
    super.deactivate();
    departed.follow();
  }

  @Override
  boolean hasSeenMore(ClientRequest.Connect connect) {
    return !bugs.contains(SeededBug.SESSION_GOES_BACK) && super.hasSeenMore(connect);
  }

  @Override
  void moved(long session) {
    if (!bugs.contains(SeededBug.MOVED_SESSION_ACCEPTED)) {
      super.moved(session);
    }
  }

  @Override
  void serve(Connection connection, long session, int timeoutMillis, long attachment) {
    departed.ended(session);
    super.serve(connection, session, timeoutMillis, attachment);
  }
}
