package dev.assay.ring.admin;

import dev.assay.ring.link.ServerChoice;
import dev.assay.ring.link.Transport;
import dev.assay.ring.request.Login;
import dev.assay.ring.view.Ensemble;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** One command's sessions at the ensembles, opened on demand. */
class Ensembles implements AutoCloseable {
  /** The timeout of the command's own sessions. */
  private static final int TIMEOUT_MILLIS = 10_000;

  private final Transport transport;
  private final ServerChoice choice = new ServerChoice();
  private final List<byte[]> proofs;
  private final Map<String, EnsembleClient> own = new TreeMap<>();
  private final List<EnsembleClient> others = new ArrayList<>();

  /** {@code proofs} are the auth requests that identify the command. */
  Ensembles(Transport transport, List<byte[]> proofs) {
    this.transport = transport;
    this.proofs = List.copyOf(proofs);
  }

  /** The command's own session at an ensemble. */
  EnsembleClient at(Ensemble ensemble) {
    return own.computeIfAbsent(
        ensemble.name(), name -> open(name, ensemble.servers(), Login.fresh(TIMEOUT_MILLIS)));
  }

  /** Writes copies to their next owner; they are durable when the batch is finished. */
  FencedBatch copies(Ensemble to, long version) {
    return new FencedBatch(at(to), version);
  }

  /** The command's own session at the first ensemble, of which only the servers are known. */
  EnsembleClient first(List<String> servers) {
    return own.computeIfAbsent("", _ -> open("#1", servers, Login.fresh(TIMEOUT_MILLIS)));
  }

  /** Resumes or opens a session on a client's behalf; it stays open after the command ends. */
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

  /** Disconnects without closing the sessions, as if the command had been killed. */
  void vanish() {
    own.values().forEach(EnsembleClient::leave);
    own.clear();
  }
}
