package dev.assay.engine;

import static dev.assay.engine.UsageException.refuse;

import dev.assay.checker.txn.Consistency;
import dev.assay.cluster.node.Endpoint;
import dev.assay.cluster.ssh.Host;
import dev.assay.core.run.RunSpec;
import dev.assay.core.system.Abilities;
import dev.assay.core.system.Claims;
import dev.assay.core.system.SystemDefinition;
import dev.assay.workloads.LogWorkload;
import dev.assay.workloads.Workloads;
import java.util.List;
import java.util.Set;

/** Interprets the user-supplied parts of a run. */
public final class UserSystem {
  private UserSystem() {}

  /** The nodes' names in fault commands, one for each endpoint. */
  public static List<String> names(RunSpec.Own own) {
    return own.nodeNames().isEmpty()
        ? parsed(own.endpoints()).stream().map(Endpoint::host).toList()
        : own.nodeNames();
  }

  /** Parses hosts, and rejects duplicates. */
  public static List<Host> hosts(List<String> texts) {
    refuse(
        Set.copyOf(texts).size() < texts.size(),
        "--hosts names a host twice: " + String.join(",", texts));
    return UsageException.unlessGiven(() -> texts.stream().map(Host::parse).toList());
  }

  /** The run, with the consistency model that its transactions are checked against, if any. */
  public static RunSpec claimed(RunSpec spec, SystemDefinition system) {
    String asked = spec.own().consistency();
    if (spec.workload().equals(LogWorkload.TRANSACTIONAL)) {
      // The weakest model prohibits G0, which is all that a model adds to the check of logs.
      boolean isolated =
          !asked.isEmpty()
              || system.server().ability(Abilities.IsolatedLogWrites.class).isPresent();
      return spec.withConsistency(isolated ? Consistency.READ_UNCOMMITTED.word() : "");
    }
    if (!Workloads.transactional().contains(spec.workload())) {
      return spec.withConsistency("");
    }
    String model = asked.isEmpty() ? system.claims().transactions() : asked;
    refuse(
        model.equals(Claims.UNSTATED_MODEL),
        "servers differ in what this isolation level guarantees: name a model with --consistency or"
            + " claims.transactions (docs/reference/systems.md)");
    return spec.withConsistency(known(model));
  }

  /** Throws {@link UsageException} if there is no such consistency model. */
  public static String known(String consistency) {
    return Consistency.of(consistency)
        .orElseThrow(() -> UsageException.unknown("consistency", consistency, Consistency.names()))
        .word();
  }

  /** Parses endpoints, and rejects duplicates. */
  public static List<Endpoint> parsed(List<String> texts) {
    List<Endpoint> parsed =
        UsageException.unlessGiven(() -> texts.stream().map(Endpoint::parse).toList());
    refuse(
        Set.copyOf(parsed).size() < parsed.size(),
        "--endpoints names a node twice: " + String.join(",", texts));
    return parsed;
  }
}
