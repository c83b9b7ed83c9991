package dev.assay.workloads;

import dev.assay.core.generator.Generators;
import dev.assay.core.run.Seed;
import dev.assay.core.spi.Generator;
import dev.assay.core.spi.Operation;
import dev.assay.history.fault.FaultKind;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;

/**
 * Asks one generator for ids. Its state cannot be read, so the final phase asks every node for more
 * ids: a node that has forgotten the earlier ones then repeats one.
 */
public final class UniqueIdsWorkload extends BuiltInWorkload {
  private static final Operation GENERATE = new Operation("generate", null, null);

  /** Well above the number of ids that probes have taken, whose repetition no checker can see. */
  private static final int FINAL_IDS = 32;

  public UniqueIdsWorkload() {
    var draft = new WorkloadDescriptor.Draft("unique-ids", GENERATE.f());
    draft.description = "Generate ids, of which no two may be equal";
    draft.calls = Calls.IDS;
    draft.needs = List.of(GENERATE.f());
    draft.abilities = EnumSet.of(Ability.STRETCHES, Ability.CRASH_STATES);
    draft.suiteFaults = List.of(FaultKind.KILL_ALL, FaultKind.KILL_LEADER, FaultKind.CLOCK_JUMP);
    super(draft);
  }

  @Override
  public Generator main(Seed seed, int concurrency) {
    return Generators.repeat(seed, _ -> GENERATE);
  }

  @Override
  public Generator finalReads(List<String> keys) {
    return Generators.eachNode(
        Generators.concat(Collections.nCopies(FINAL_IDS, Generators.untilOk(GENERATE))));
  }
}
