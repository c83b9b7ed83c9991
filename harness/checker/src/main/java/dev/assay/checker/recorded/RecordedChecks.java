package dev.assay.checker.recorded;

import dev.assay.checker.Checker;
import dev.assay.checker.formats.Meaning;
import dev.assay.checker.judge.ModelCheckers;
import dev.assay.checker.judge.ModelSettings;
import dev.assay.checker.recorded.UnknownBeginning.FirstValue;
import java.util.Optional;

/** The checks of models for histories of any recorder. */
public final class RecordedChecks {
  private RecordedChecks() {}

  /**
   * The check of a model; empty for an unknown name.
   *
   * @param meaning what the recorder takes for said; ours begin with what the model says
   * @throws IllegalArgumentException if the model cannot begin with the value of the settings
   */
  public static Optional<Checker> of(String model, ModelSettings settings, Meaning meaning) {
    return ModelCheckers.of(model, settings)
        .map(checker ->
            settings.initial().isPresent()
                ? checker
                : beginningAnywhere(model, settings, meaning, checker))
        .map(ClockDoubt::new);
  }

  private static Checker beginningAnywhere(
      String model, ModelSettings settings, Meaning meaning, Checker usual) {
    return switch (model) {
      case "register", "cas-register" ->
          doubtful(model, settings, meaning, usual, FirstValue::ofRegister, "null");
      case "rw-register" ->
          doubtful(model, settings, meaning, usual, FirstValue::ofTransactions, "{}");
      case "multi-register" ->
          doubtful(model, settings, meaning, usual, FirstValue::ofRegisters, "{}");
      case "counter" -> doubtful(model, settings, meaning, usual, FirstValue::ofCounter, "0");
      default -> usual;
    };
  }

  private static Checker doubtful(
      String model,
      ModelSettings settings,
      Meaning meaning,
      Checker usual,
      FirstValue.Reader reader,
      String nothing) {
    return new UnknownBeginning(
        usual,
        value -> ModelCheckers.of(model, settings.beginningWith(value)).orElseThrow(),
        reader,
        nothing,
        meaning == Meaning.ASSAY);
  }
}
