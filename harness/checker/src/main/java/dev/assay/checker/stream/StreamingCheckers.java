package dev.assay.checker.stream;

import dev.assay.checker.formats.Meaning;
import dev.assay.checker.judge.ModelSettings;
import dev.assay.checker.model.SetModel;
import dev.assay.checker.model.ZnodeModel;
import dev.assay.checker.txn.Consistency;
import java.util.List;
import java.util.Optional;

/** The models and workloads that have a streaming checker. */
public final class StreamingCheckers {
  private StreamingCheckers() {}

  /** The names that {@link #ofModel} accepts; each is checked as in a whole-history check. */
  public static List<String> models() {
    return List.of("register", "cas-register", "set", "znodes");
  }

  /** The names that {@link #ofWorkload} accepts. */
  public static List<String> workloads() {
    return List.of("register", "set");
  }

  /**
   * The streaming checker for a model; empty if there is none. Its verdict is unknown if it needs
   * more than about {@code mostBytes} of memory.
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

  /** The checker for a workload's data guarantee (a set's durability); empty if none. */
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
