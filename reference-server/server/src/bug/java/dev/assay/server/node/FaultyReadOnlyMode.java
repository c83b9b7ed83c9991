package dev.assay.server.node;

import dev.assay.server.broadcast.AtomicBroadcast;
import dev.assay.server.bug.SeededBug;
import dev.assay.server.client.ClientRequest;
import dev.assay.server.env.Env;
import dev.assay.server.tree.Applied;
import dev.assay.server.tree.Envelope;
import dev.assay.server.tree.StateMachine;

/** Read-only mode with seeded bugs. */
final class FaultyReadOnlyMode extends ReadOnlyMode {
  private final boolean writes;

  FaultyReadOnlyMode(
      Env env,
      ServerSettings settings,
      Parts parts,
      StateMachine machine,
      AtomicBroadcast broadcast,
      boolean offered) {
    super(env, settings, parts, machine, broadcast, offered);
    this.writes = settings.bugs().contains(SeededBug.READ_ONLY_WRITES);
  }

  @Override
  boolean welcome(ClientRequest.Connect connect) {
    return writes || super.welcome(connect);
  }

  @Override
  ClientRequest allowed(ClientRequest request) {
    boolean write = request instanceof ClientRequest.Write;
    return writes && write ? request : super.allowed(request);
  }

  /** With {@code READ_ONLY_WRITES}, applies a write locally as if it were committed. */
  @Override
  Applied decide(StateMachine here, Envelope envelope) {
    return writes ? here.change(here.position(), envelope) : super.decide(here, envelope);
  }
}
