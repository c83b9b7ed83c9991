package dev.assay.lab.shrink;

import dev.assay.core.run.RunDescription;
import dev.assay.core.run.RunSpec;
import dev.assay.core.run.Seed;
import dev.assay.engine.Variation;
import dev.assay.engine.define.TestSetup;
import java.io.IOException;
import java.util.List;

/** A candidate, and on virtual time the operations that it sends and its branch. */
public record Variant(ShrinkCandidate candidate, Variation variation) {
  /** Sends all operations. */
  public Variant(ShrinkCandidate candidate) {
    this(candidate, Variation.NONE);
  }

  /** A recorded run as a fixed plan. */
  static Variant of(RunDescription run) throws IOException {
    return new Variant(
        new ShrinkCandidate(TestSetup.withoutSecrets(run.spec()), run.plan()),
        Variation.of(run.hosted()));
  }

  /** Whether it sends only chosen operations. */
  boolean omits() {
    return variation.operations() != null;
  }

  Variant sending(List<String> operations) {
    return new Variant(candidate, variation.sending(operations));
  }

  /** With the Nth of the seeds that derive from its own. That is the seed number 0. */
  Variant reseeded(int number) {
    RunSpec spec = candidate.spec();
    long seed = new Seed(spec.seed()).fork(number).random().nextInt(Integer.MAX_VALUE);
    return number == 0 ? this : new Variant(candidate.with(spec.withSeed(seed)), variation);
  }
}
