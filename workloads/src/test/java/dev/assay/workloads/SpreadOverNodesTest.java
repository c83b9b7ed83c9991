package dev.assay.workloads;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.lease.LeaseClaims;
import dev.assay.core.run.Seed;
import dev.assay.core.spi.Context;
import dev.assay.core.spi.Generator;
import dev.assay.core.spi.Generator.Next;
import dev.assay.core.spi.Operation;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A server without replication passes every check unless its nodes meet on the same keys. */
class SpreadOverNodesTest {
  private static final int MOST_NODES = 9;
  private static final int MOST_CLIENTS = 2 * MOST_NODES;
  private static final int TURNS = 12;
  private static final long TURN_NANOS = 200_000_000;
  private static final int SEEDS = 5;

  static Stream<Named<BuiltInWorkload>> workloads() {
    return Workloads.builtIn().stream()
        .flatMap(it ->
            Stream.concat(
                Stream.of(Named.of(it.name(), it)).filter(_ -> !it.calls().needsLease()),
                Stream.of(Named.of(it.name() + " with a lease", leasing(it)))
                    .filter(_ -> Workloads.offersLeases(it.name()))));
  }

  private static BuiltInWorkload leasing(BuiltInWorkload workload) {
    return workload.leasing(LeaseClaims.of(1_000), 5_000);
  }

  private static List<String> nodes(int count) {
    return IntStream.rangeClosed(1, count).mapToObj(it -> "n" + it).toList();
  }

  /** The node of each operation, by key. The clients take turns, and every operation succeeds. */
  private static Map<String, List<String>> uses(
      BuiltInWorkload workload, int clients, List<String> nodes, long seed) {
    Map<String, List<String>> uses = new TreeMap<>();
    Generator generator = workload.main(new Seed(seed), clients);
    for (int step = 0; step < TURNS * clients; step++) {
      int slot = step % clients;
      var context = new Context(step * TURN_NANOS / clients, List.of(slot), clients, nodes);
      if (generator.next(context) instanceof Next.Emit emit) {
        Operation asked = emit.operation();
        String node = nodes.get(slot % nodes.size());
        uses.computeIfAbsent(String.valueOf(asked.key()), _ -> new ArrayList<>()).add(node);
        generator = emit.after().update(context, succeeded(asked, slot, node));
      }
    }
    return uses;
  }

  private static Entry succeeded(Operation asked, int process, String node) {
    Actor actor = new Actor.Client(process);
    return new Entry(
        0, 0, EntryType.OK, actor, asked.f(), 0, asked.key(), asked.value(), null, node, "s", null);
  }

  private static Set<String> sharing(Map<String, List<String>> uses) {
    Set<String> nodes = new HashSet<>();
    uses.values().stream().map(Set::copyOf).filter(it -> it.size() > 1).forEach(nodes::addAll);
    return nodes;
  }

  private static Set<String> alone(Map<String, List<String>> uses) {
    Map<String, List<String>> busy = new TreeMap<>(uses);
    busy.values().removeIf(nodes -> nodes.size() < TURNS || Set.copyOf(nodes).size() > 1);
    return busy.keySet();
  }

  @ParameterizedTest
  @MethodSource("workloads")
  void everyNodeSharesAKeyAndNoBusyKeyStaysOnOneNode(BuiltInWorkload workload) {
    for (int count = 2; count <= MOST_NODES; count++) {
      for (int clients = 2; clients <= MOST_CLIENTS; clients++) {
        String size = "%d clients on %d nodes".formatted(clients, count);
        Map<String, List<String>> uses = uses(workload, clients, nodes(count), 0);
        assertThat(sharing(uses)).as(size).hasSize(Math.min(clients, count));
        // A key that stays on one node by chance does not do so with other seeds.
        Set<String> alone = alone(uses);
        for (int seed = 1; seed < SEEDS && !alone.isEmpty(); seed++) {
          alone.retainAll(alone(uses(workload, clients, nodes(count), seed)));
        }
        assertThat(alone).as(size).isEmpty();
      }
    }
  }

  @Test
  void everyNodeHasEveryRoleIfItHasEnoughClients() {
    for (int count = 1; count <= MOST_NODES; count++) {
      for (int roles = 2; roles <= 4; roles++) {
        var context = new Context(0, List.of(), count * roles, nodes(count));
        Set<List<Integer>> pairs = new HashSet<>();
        for (int slot = 0; slot < context.slots(); slot++) {
          pairs.add(List.of(slot % count, Slots.role(context, slot, roles)));
        }
        assertThat(pairs).as("%d roles on %d nodes", roles, count).hasSize(count * roles);
      }
    }
  }
}
