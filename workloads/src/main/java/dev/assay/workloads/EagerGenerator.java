package dev.assay.workloads;

import dev.assay.core.generator.Dice;
import dev.assay.core.spi.Context;
import dev.assay.core.spi.Generator;
import dev.assay.core.spi.Operation;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Emits for a random free process that is not pausing, and waits while there is none. */
interface EagerGenerator extends ClientGenerator {
  /** An operation, and the generator after it. */
  record Step(Operation operation, Generator after) {
    Step(String f, @Nullable Object value, Generator after) {
      this(new Operation(f, null, value), after);
    }
  }

  Dice dice();

  default ClientPauses pauses() {
    return ClientPauses.NONE;
  }

  /** The next operation for this process. */
  Step step(Context context, int process, RandomGenerator random);

  @Override
  default Next next(Context context) {
    ClientPauses.Ready ready = pauses().ready(context);
    if (ready.processes().isEmpty()) {
      return new Next.Pending(ready.nextNanos(), this);
    }
    RandomGenerator random = dice().random();
    int process = ready.processes().get(random.nextInt(ready.processes().size()));
    Step step = step(context, process, random);
    return new Next.Emit(step.operation(), process, context.nowNanos(), step.after());
  }
}
