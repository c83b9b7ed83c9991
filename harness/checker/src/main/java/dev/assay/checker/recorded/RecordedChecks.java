package dev.assay.checker.recorded;

import dev.assay.checker.Checker;
import dev.assay.checker.formats.Meaning;
import dev.assay.checker.judge.ModelCheckers;
import dev.assay.checker.judge.ModelSettings;
import dev.assay.checker.recorded.UnknownInitialValue.FirstValue;
import java.util.Optional;
import java.util.function.BiFunction;

/** Model checkers for histories recorded by any tool. */
public final class RecordedChecks {
  private RecordedChecks() {}

  /**
   * A model's checker; empty for an unknown name.
   *
   * @param meaning the recorder's conventions; Assay's histories start in the model's default state
   * @throws IllegalArgumentException if the initial value in the settings does not suit the model
   */
  public static Optional<Checker> of(String model, ModelSettings settings, Meaning meaning) {
    return ModelCheckers.of(model, settings)
        .map(checker ->
            settings.initial().isPresent()
                ? checker
                : withUnknownInitialValue(model, settings, meaning, checker))
        .map(ClockDoubt::new);
  }

  private static Checker withUnknownInitialValue(
      String model, ModelSettings settings, Meaning meaning, Checker usual) {
    BiFunction<FirstValue.Reader, String, Checker> doubtful =
        (reader, nothing) ->
            new UnknownInitialValue(
                usual,
                value -> ModelCheckers.of(model, settings.beginningWith(value)).orElseThrow(),
                reader,
                nothing,
                meaning == Meaning.ASSAY);
    return switch (model) {
      case "register", "cas-register" -> doubtful.apply(FirstValue::ofRegister, "null");
      case "rw-register" -> doubtful.apply(FirstValue::ofTransactions, "{}");
      case "multi-register" -> doubtful.apply(FirstValue::ofRegisters, "{}");
      case "counter" -> doubtful.apply(FirstValue::ofCounter, "0");
      default -> usual;
    };
  }
}
