package dev.assay.checker.linearizability;

import dev.assay.checker.model.Model;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/** A model's step function over numbered states and numbered calls. */
sealed interface Steps {
  /** The result of {@link #step} for an illegal call; also stands for "no state". */
  int ILLEGAL = -1;

  int initial();

  /** The state after the call, or {@link #ILLEGAL}. */
  int step(int state, int call);

  boolean readOnly(int call);

  /** The approximate size of the states in bytes. */
  long bytes();

  /** The only state in which the call is legal, or {@link #ILLEGAL} if none is known. */
  default int requires(int call) {
    return ILLEGAL;
  }

  /** The state after the call, or {@link #ILLEGAL} if it is unchanged or not known. */
  default int produces(int call) {
    return ILLEGAL;
  }

  /** The number of states; 0 if the model has no closed form. */
  default int closedStates() {
    return 0;
  }

  /** Steps for closed-form effects. States that no call tests merge into state 0 (rule 4). */
  static final class EffectSteps implements Steps {
    /** The merged state for all states that no call requires or excludes. */
    static final int ANY_OTHER = 0;

    private final int initial;
    private final int states;
    private final int[] requires;
    private final int[] excludes;
    private final int[] produces;

    /**
     * Takes ownership of the arrays and renumbers their states, each of which is less than {@code
     * states}, or {@link #ILLEGAL} for none.
     */
    EffectSteps(int initial, int states, int[] requires, int[] excludes, int[] produces) {
      int[] numbers = new int[states];
      int next = ANY_OTHER + 1;
      for (int call = 0; call < requires.length; call++) {
        int observed = Math.max(requires[call], excludes[call]);
        if (observed != ILLEGAL && numbers[observed] == ANY_OTHER) {
          numbers[observed] = next++;
        }
      }
      this.initial = numbers[initial];
      this.states = next;
      this.requires = renumbered(requires, numbers);
      this.excludes = renumbered(excludes, numbers);
      this.produces = renumbered(produces, numbers);
    }

    private static int[] renumbered(int[] states, int[] numbers) {
      for (int call = 0; call < states.length; call++) {
        states[call] = states[call] == ILLEGAL ? ILLEGAL : numbers[states[call]];
      }
      return states;
    }

    @Override
    public int initial() {
      return initial;
    }

    @Override
    public int step(int state, int call) {
      int required = requires[call];
      if ((required != ILLEGAL && required != state) || excludes[call] == state) {
        return ILLEGAL;
      }
      return produces[call] == ILLEGAL ? state : produces[call];
    }

    @Override
    public boolean readOnly(int call) {
      return produces[call] == ILLEGAL;
    }

    @Override
    public long bytes() {
      return 12L * requires.length;
    }

    @Override
    public int requires(int call) {
      return requires[call];
    }

    /** The state in which the call is illegal, or {@link #ILLEGAL} if there is no such state. */
    int excludes(int call) {
      return excludes[call];
    }

    @Override
    public int produces(int call) {
      return produces[call];
    }

    @Override
    public int closedStates() {
      return states;
    }
  }

  /** Steps for any model: numbers states as they appear and caches the model's results. */
  static final class ModelSteps<S, C> implements Steps {
    private static final int NOT_ASKED = -2;

    private final Model<S, C> model;
    private final List<C> calls;
    private final UnaryOperator<S> representative;
    private final Map<S, Integer> numbers = new HashMap<>();
    private final List<S> states = new ArrayList<>();
    private final List<int[]> answers = new ArrayList<>();
    private final boolean[] readOnly;
    private final int initial;
    private long bytes;

    ModelSteps(Model<S, C> model, List<C> calls) {
      this.model = model;
      this.calls = calls;
      this.representative = model.representative(calls);
      this.readOnly = new boolean[calls.size()];
      for (int call = 0; call < readOnly.length; call++) {
        readOnly[call] = model.readOnly(calls.get(call));
      }
      this.initial = number(model.initial());
    }

    @Override
    public int initial() {
      return initial;
    }

    @Override
    public int step(int state, int call) {
      int[] row = answers.get(state);
      if (row[call] == NOT_ASKED) {
        S after = model.step(states.get(state), calls.get(call));
        row[call] =
            after == null ? ILLEGAL : readOnly[call] ? state : number(representative.apply(after));
      }
      return row[call];
    }

    private int number(S state) {
      Integer known = numbers.get(state);
      if (known != null) {
        return known;
      }
      int number = states.size();
      int[] row = new int[calls.size()];
      Arrays.fill(row, NOT_ASKED);
      numbers.put(state, number);
      states.add(state);
      answers.add(row);
      bytes += 100 + 4L * row.length + model.stateBytes(state);
      return number;
    }

    @Override
    public boolean readOnly(int call) {
      return readOnly[call];
    }

    @Override
    public long bytes() {
      return bytes;
    }
  }
}
