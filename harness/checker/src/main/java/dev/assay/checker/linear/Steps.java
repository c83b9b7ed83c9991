package dev.assay.checker.linear;

import dev.assay.checker.model.Model;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/** A model's step function over numbered states and numbered calls. */
sealed interface Steps {
  /** What {@link #step} answers for an illegal call, and what stands for "no state". */
  int ILLEGAL = -1;

  int initial();

  /** The state after the call, or {@link #ILLEGAL}. */
  int step(int state, int call);

  boolean readOnly(int call);

  /** About how many bytes the states hold. */
  long bytes();

  /** The only state in which the call is legal, or {@link #ILLEGAL} if that cannot be said. */
  int requires(int call);

  /** The state after the call, or {@link #ILLEGAL} if there is none or it cannot be said. */
  int produces(int call);

  /** How many states there are; 0 if they have no closed form. */
  int closedStates();

  /**
   * Steps of calls whose effects have a closed form. States that no call requires or excludes are
   * one state, number 0 (rule 4 of the package).
   */
  static final class EffectSteps implements Steps {
    /** The state that stands for all that no call requires or excludes. */
    static final int ANY_OTHER = 0;

    private final int initial;
    private final int states;
    private final int[] requires;
    private final int[] excludes;
    private final int[] produces;

    /**
     * Takes over the effects of each call, and renumbers their states.
     *
     * @param states the states in the arrays are below this, or {@link #ILLEGAL} for none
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

  /** Steps of any model: its states are numbered as they turn up, its answers remembered. */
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

    @Override
    public int requires(int call) {
      return ILLEGAL;
    }

    @Override
    public int produces(int call) {
      return ILLEGAL;
    }

    @Override
    public int closedStates() {
      return 0;
    }
  }
}
