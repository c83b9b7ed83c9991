package dev.assay.checker.judge;

import dev.assay.checker.Checker;
import dev.assay.checker.Limits;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import dev.assay.checker.history.ReadHistory;
import dev.assay.checker.judge.UnknownInitialValue.FirstValue;
import dev.assay.checker.model.Dequeues;
import dev.assay.checker.model.SetModel;
import dev.assay.checker.txn.Consistency;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.history.formats.Meaning;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * An entry of {@link CheckRegistry}, which alone configures it. Some checks have <em>workload
 * rules</em>, which also use the nodes, final phase and convergence time of an Assay run; the
 * parameter {@code ofRun} selects those.
 */
public final class NamedCheck {
  private final boolean model;
  private final Function<ModelSettings, List<Checker>> checkers;
  private boolean workload;
  private boolean transactional;
  private boolean prefixClosed;
  private Set<String> operations = Set.of();
  private @Nullable Function<ModelSettings, Checker> inRuns;
  private FirstValue.@Nullable Reader firstValue;
  private String defaultInitial = "";

  NamedCheck(boolean model, Function<ModelSettings, List<Checker>> checkers) {
    this.model = model;
    this.checkers = checkers;
  }

  NamedCheck alsoWorkload() {
    workload = true;
    return this;
  }

  NamedCheck ofTransactions() {
    transactional = true;
    return alsoWorkload();
  }

  /** Sets the checker for the workload rules. */
  NamedCheck inRuns(Function<ModelSettings, Checker> checker) {
    inRuns = checker;
    return alsoWorkload();
  }

  /** Sets the operations of a set, counter or queue; others are {@link UnrelatedOperations}. */
  NamedCheck operations(String names) {
    operations = Set.of(names.split(" "));
    return this;
  }

  /** Allows an initial value; {@code usual} is the default, as {@code --initial} takes it. */
  NamedCheck initial(FirstValue.Reader reader, String usual) {
    firstValue = reader;
    defaultInitial = usual;
    return this;
  }

  /** Declares that the check {@link #isPrefixClosed}, by the model's rules and the workload's. */
  NamedCheck prefixClosed() {
    prefixClosed = true;
    return this;
  }

  public boolean isModel() {
    return model;
  }

  public boolean isWorkload() {
    return workload;
  }

  public boolean isTransactional() {
    return transactional;
  }

  public boolean takesInitial() {
    return firstValue != null;
  }

  public boolean takesRules() {
    return inRuns != null;
  }

  /**
   * Whether no prefix of a valid history is invalid, so that a {@link PrefixCheck} raises no false
   * alarm. This rules out a checker that demands a final read or progress, that lets a read precede
   * the write which it shows, or that accepts a later line as an excuse, such as a fault, or the
   * completion of an open operation.
   */
  public boolean isPrefixClosed() {
    return prefixClosed;
  }

  /** Whether operations of these kinds may include {@link UnrelatedOperations}. */
  boolean mayFindUnrelated(Set<String> kinds) {
    return !operations.isEmpty() && !operations.containsAll(kinds);
  }

  /** Throws {@code IllegalArgumentException} if the initial value does not suit the check. */
  List<Checker> checkers(ModelSettings settings, boolean ofRun) {
    if (ofRun && inRuns != null) {
      return List.of(ignoring(settings, inRuns.apply(settings)));
    }
    if (operations.isEmpty()) {
      return checkers.apply(settings);
    }
    Checker plain = ignoring(settings, checkers.apply(settings).getFirst());
    return List.of(new UnrelatedOperations(plain, operations, true));
  }

  /** The checkers of {@code settings}, with the consistency model that a run claims, if any. */
  public List<Checker> asClaimed(
      ModelSettings settings, Function<ModelSettings, List<Checker>> of) {
    return transactional
        ? List.of(new Selected(history -> claimed(settings, history, of)))
        : of.apply(settings);
  }

  private static Checker claimed(
      ModelSettings it, List<Entry> history, Function<ModelSettings, List<Checker>> of) {
    String name =
        Objects.toString(Events.run(history).get(Events.CONSISTENCY), it.consistency().word());
    String unknown = "The history names an unknown consistency model: " + name + ".";
    return Consistency.of(name)
        .map(claim -> new ModelSettings(it.failedOps(), it.nilReads(), claim, it.initial()))
        .map(settings -> of.apply(settings).getFirst())
        .orElse((_, _) -> List.of(Guarantee.unknown(name, unknown)));
  }

  /**
   * The checkers for a file, whose objects may have had an initial value that it does not record.
   * Throws {@code IllegalArgumentException} if the initial value does not suit the check.
   */
  public List<Checker> ofRecorded(ModelSettings settings, Meaning meaning, boolean ofRun) {
    if (firstValue == null || settings.initial().isPresent() || (ofRun && takesRules())) {
      return checkers(settings, ofRun);
    }
    return List.of(
        new UnknownInitialValue(
            checkers(settings, ofRun).getFirst(),
            value -> checkers(settings.beginningWith(value), ofRun).getFirst(),
            firstValue,
            defaultInitial,
            meaning == Meaning.ASSAY));
  }

  private Checker ignoring(ModelSettings settings, Checker checker) {
    if (operations.contains("dequeue")) {
      return settings.emptyPolls() ? checker : new Ignoring(checker, Dequeues::ignoringEmpty);
    }
    return settings.nilIsEmpty() ? checker : new Ignoring(checker, SetModel::ignoringNil);
  }

  /** Hides reads of nil ({@code --nil unknown}) or empty polls ({@code --failed-ops drop}). */
  private record Ignoring(Checker checker, UnaryOperator<Entry> hide) implements Checker {
    @Override
    public Checker withWitness() {
      return new Ignoring(checker.withWitness(), hide);
    }

    @Override
    public List<Guarantee> check(List<Entry> history, Limits limits) {
      return checker.check(ReadHistory.packed(history.stream().map(hide)), limits);
    }
  }

  /** Delegates to the checker that the history selects. */
  private record Selected(Function<List<Entry>, Checker> select) implements Checker {
    @Override
    public Checker withWitness() {
      return new Selected(select.andThen(Checker::withWitness));
    }

    @Override
    public List<Guarantee> check(List<Entry> history, Limits limits) {
      return select.apply(history).check(history, limits);
    }
  }
}
