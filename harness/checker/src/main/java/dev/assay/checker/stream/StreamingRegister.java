package dev.assay.checker.stream;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryJson;
import dev.assay.checker.history.Nil;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.linear.OrderChecker;
import dev.assay.checker.model.FailedOps;
import dev.assay.checker.model.NilReads;
import dev.assay.checker.model.RegisterCall;
import dev.assay.checker.model.RegisterModel;
import dev.assay.checker.verdict.AnomalyNames;
import dev.assay.checker.verdict.Words;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Checks guarantee {@code linearizable} per key for registers whose written values are unique among
 * those that can still be seen. A duplicate value makes its register unknown.
 */
public final class StreamingRegister extends StreamingObjects<RegisterStream> {
  private static final List<String> ANOMALIES =
      List.of(
          "failed-write",
          "double-cas",
          AnomalyNames.REVIVED_KEY,
          "stale-read",
          "stale-cas",
          "refused-cas",
          "non-linearizable");

  private final RegisterModel model;

  /** Whether some operation is known to have taken effect or observed a value. */
  private boolean informative;

  /** Keeps about {@code mostBytes} at most; beyond that the verdict is unknown. */
  public StreamingRegister(FailedOps failedOps, NilReads nilReads, long mostBytes) {
    super("linearizable", ANOMALIES, mostBytes);
    this.model = new RegisterModel(failedOps, nilReads);
  }

  @Override
  RegisterStream object(String key) {
    return new RegisterStream(key);
  }

  @Override
  @Nullable String begin(RegisterStream register, String key, Entry invoke) {
    RegisterCall asked = asked(invoke);
    Object expected = asked instanceof RegisterCall.CompareAndSet cas ? cas.expected() : null;
    Object made = made(invoke);
    if (!register.absences.admit(expected, made)) {
      return ("The register%s is both deleted and compared with nil, at index %d. Check the history"
              + " without --follow.")
          .formatted(Words.on(key), invoke.index());
    }
    return register.begin(invoke.index(), expected, made)
        ? null
        : "The value %s%s is written a second time at index %d: --follow needs unique values."
            .formatted(
                EntryJson.valueText(made == null ? Nil.NIL : made), Words.on(key), invoke.index());
  }

  /** The call that an invocation requests; null for a read. */
  private @Nullable RegisterCall asked(Entry invoke) {
    return model.interpret(new OperationRecord(invoke, null));
  }

  private @Nullable Object made(Entry invoke) {
    return switch (asked(invoke)) {
      case RegisterCall.Delete() -> new Absences.Tombstone(invoke.index());
      case RegisterCall.Write(Object value) -> value;
      case RegisterCall.CompareAndSet(Object _, Object replacement) -> replacement;
      case null, default -> null;
    };
  }

  @Override
  void end(RegisterStream register, OperationRecord done) {
    RegisterCall call = model.interpret(done);
    informative |= call != null && !done.indeterminate();
    if (call instanceof RegisterCall.Differs(Object expected)) {
      register.refused(done, expected);
    }
    Object made = made(done.invoke());
    if (made == null) {
      register.read(done, call instanceof RegisterCall.Read(Object value) ? value : null);
    } else {
      register.made(done, made);
    }
  }

  @Override
  Optional<String> gap() {
    if (invoked() == 0) {
      return Optional.of("The history has no client operations.");
    }
    if (!informative) {
      return Optional.of(OrderChecker.NOTHING_SAID);
    }
    if (objects().stream().anyMatch(register -> register.absences.isAmbiguous())) {
      return Optional.of(
          "The streaming check cannot decide which delete a read of nil has seen. Check the history"
              + " without --follow.");
    }
    long undecided = objects().stream().mapToLong(RegisterStream::undecided).sum();
    return undecided == 0
        ? Optional.empty()
        : Optional.of(
            ("The streaming check cannot decide whether compare-and-sets from %d value%s were right"
                    + " to report a mismatch. Check the history without --follow.")
                .formatted(undecided, undecided == 1 ? "" : "s"));
  }
}
