package dev.assay.checker.stream;

import dev.assay.checker.formats.Meaning;
import dev.assay.checker.judge.ModelSettings;
import dev.assay.checker.model.SetModel;
import dev.assay.checker.model.ZnodeModel;
import dev.assay.checker.txn.Consistency;
import java.util.List;
import java.util.Optional;

/** Which models can be judged while a history grows. */
public final class StreamingCheckers {
  private StreamingCheckers() {}

  /** The names that {@link #ofModel} knows; each is judged as the check of whole histories does. */
  public static List<String> models() {
    return List.of("register", "cas-register", "set", "znodes");
  }

  /** The names that {@link #ofWorkload} knows. */
  public static List<String> workloads() {
    return List.of("register", "set");
  }

  /**
   * The checker of a model; empty if it cannot be streamed.
   *
   * @param mostBytes about how much it may remember; beyond that it says "unknown"
   */
  public static Optional<StreamingChecker> ofModel(
      String model, ModelSettings settings, long mostBytes) {
    return switch (model) {
      case "register", "cas-register" ->
          Optional.of(new StreamingRegister(settings.failedOps(), settings.nilReads(), mostBytes));
      case "set" -> Optional.of(ofSets(new StreamingLinearSet(mostBytes), settings));
      case "znodes" -> Optional.of(new StreamingHints<>(new ZnodeModel(), mostBytes));
      default -> Optional.empty();
    };
  }

  /**
   * The check of the data's own promise of a workload, of a set that it is durable; empty if it
   * cannot be streamed.
   */
  public static Optional<StreamingChecker> ofWorkload(
      String workload, ModelSettings settings, long mostBytes) {
    return switch (workload) {
      case "register" -> ofModel("register", settings, mostBytes);
      case "set" -> Optional.of(ofSets(new StreamingSet(mostBytes), settings));
      default -> Optional.empty();
    };
  }

  /** The same with Assay's default settings. */
  public static Optional<StreamingChecker> ofWorkload(String workload, long mostBytes) {
    return ofWorkload(
        workload, ModelSettings.of(Meaning.ASSAY, Consistency.STRICT_SERIALIZABLE), mostBytes);
  }

  private static StreamingChecker ofSets(StreamingObjects<?> checker, ModelSettings settings) {
    checker.hide = settings.nilIsEmpty() ? checker.hide : SetModel::ignoringNil;
    return checker;
  }
}
