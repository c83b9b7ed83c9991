package dev.assay.junit;

import dev.assay.checker.Checker;
import dev.assay.checker.judge.WorkloadCheckers;
import dev.assay.core.generator.Generators;
import dev.assay.core.run.Seed;
import dev.assay.core.spi.Generator;
import dev.assay.core.spi.Operation;
import dev.assay.core.spi.Workload;
import java.util.List;

/** A workload on the class path, which only reads a register. */
public final class FrozenWorkload implements Workload {
  @Override
  public String name() {
    return "frozen";
  }

  @Override
  public List<String> operations() {
    return List.of("read");
  }

  @Override
  public Operation probe() {
    return new Operation("read", "k", null);
  }

  @Override
  public Generator main(Seed seed, int concurrency) {
    return Generators.repeat(seed, _ -> probe());
  }

  @Override
  public List<Checker> checkers() {
    return WorkloadCheckers.ofData("register").orElseThrow();
  }
}
