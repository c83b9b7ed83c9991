package dev.assay.shrink;

import dev.assay.core.run.RunDescription;
import dev.assay.core.run.RunSpec;
import dev.assay.core.run.Seed;
import dev.assay.engine.ReplayOverrides;
import dev.assay.engine.define.TestSetup;
import java.io.IOException;
import java.util.List;

/** A candidate, and on virtual time the operations that it sends and its branch. */
public record ShrinkAttempt(ShrinkCandidate candidate, ReplayOverrides variation) {
  /** Sends all operations. */
  public ShrinkAttempt(ShrinkCandidate candidate) {
    this(candidate, ReplayOverrides.NONE);
  }

  /** A recorded run as a fixed plan. */
  static ShrinkAttempt of(RunDescription run) throws IOException {
    return new ShrinkAttempt(
        new ShrinkCandidate(TestSetup.withoutSecrets(run.spec()), run.plan()),
        ReplayOverrides.of(run.hosted()));
  }

  /** Whether it sends only chosen operations. */
  boolean omits() {
    return variation.operations() != null;
  }

  ShrinkAttempt sending(List<String> operations) {
    return new ShrinkAttempt(candidate, variation.sending(operations));
  }

  /** With the Nth of the seeds that derive from its own. That is the seed number 0. */
  ShrinkAttempt reseeded(int number) {
    RunSpec spec = candidate.spec();
    long seed = new Seed(spec.seed()).fork(number).random().nextInt(Integer.MAX_VALUE);
    return number == 0 ? this : new ShrinkAttempt(candidate.with(spec.withSeed(seed)), variation);
  }
}
