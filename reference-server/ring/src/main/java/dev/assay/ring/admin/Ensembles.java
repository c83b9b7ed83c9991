package dev.assay.ring.admin;

import dev.assay.ring.link.ServerChoice;
import dev.assay.ring.link.Transport;
import dev.assay.ring.request.Login;
import dev.assay.ring.view.Ensemble;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The sessions that one command has at ensembles; opened when they are needed. */
class Ensembles implements AutoCloseable {
  /** Of the command's own sessions. */
  private static final int TIMEOUT_MILLIS = 10_000;

  private final Transport transport;
  private final ServerChoice choice = new ServerChoice();
  private final List<byte[]> proofs;
  private final Map<String, EnsembleClient> own = new TreeMap<>();
  private final List<EnsembleClient> others = new ArrayList<>();

  /**
   * Opens nothing yet.
   *
   * @param proofs who the command is, as requests to authenticate
   */
  Ensembles(Transport transport, List<byte[]> proofs) {
    this.transport = transport;
    this.proofs = List.copyOf(proofs);
  }

  /** The command's own session there. */
  EnsembleClient at(Ensemble ensemble) {
    return own.computeIfAbsent(
        ensemble.name(), name -> open(name, ensemble.servers(), Login.fresh(TIMEOUT_MILLIS)));
  }

  /** Writes copies to their next owner; they are durable when the batch is finished. */
  FencedBatch copies(Ensemble to, long version) {
    return new FencedBatch(at(to), version);
  }

  /** The same where only the servers are known. */
  EnsembleClient first(List<String> servers) {
    return own.computeIfAbsent(
        "", _ -> open("that keeps the view", servers, Login.fresh(TIMEOUT_MILLIS)));
  }

  /** Somebody else's session, or a new one for him: it lives as long as this, and then goes on. */
  EnsembleClient as(Ensemble ensemble, Login login) {
    EnsembleClient client = open(ensemble.name(), ensemble.servers(), login);
    others.add(client);
    return client;
  }

  private EnsembleClient open(String name, List<String> servers, Login login) {
    EnsembleClient client = new EnsembleClient(transport, choice, name, servers, login);
    if (client.login().session() != 0) {
      proofs.forEach(client::prove);
    }
    return client;
  }

  @Override
  public void close() {
    own.values().forEach(EnsembleClient::end);
    others.forEach(EnsembleClient::leave);
  }

  /** As if the command had been killed. */
  void vanish() {
    own.values().forEach(EnsembleClient::leave);
    own.clear();
  }
}
