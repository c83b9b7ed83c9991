package dev.assay.checker.model;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.OperationRecord;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A whole store of strings with {@code get}, {@code put} and {@code append}, as one object. Keys
 * are independent, so {@link KeyValueModel} per key gives the same verdict faster. This model
 * exists for comparison with checkers that do not partition by key.
 */
public record KeyValueStoreModel()
    implements Model<KeyValueStoreModel.StoreState, KeyValueStoreModel.Call> {
  private static final KeyValueModel ONE = new KeyValueModel();

  /** A call on one key. */
  public record Call(String key, KeyValueModel.Call call) {}

  /** Moves the entry's key into its value, so that the history is not split by key. */
  public static Entry whole(Entry entry) {
    String key = entry.key() == null ? "" : entry.key();
    Map<String, Object> value = new HashMap<>();
    value.put("key", key);
    if (entry.value() != null) {
      value.put("value", entry.value());
    }
    return entry.withKey(null).withValue(value);
  }

  private static Entry part(Entry entry) {
    Map<?, ?> value = entry.value() instanceof Map<?, ?> map ? map : Map.of();
    return entry.withKey(String.valueOf(value.get("key"))).withValue(value.get("value"));
  }

  @Override
  public StoreState initial() {
    return StoreState.EMPTY;
  }

  @Override
  public @Nullable Call interpret(OperationRecord operation) {
    Entry completion = operation.completion();
    Entry invoke = part(operation.invoke());
    KeyValueModel.Call call =
        ONE.interpret(new OperationRecord(invoke, completion == null ? null : part(completion)));
    return call == null ? null : new Call(String.valueOf(invoke.key()), call);
  }

  @Override
  public @Nullable StoreState step(StoreState state, Call call) {
    String before = state.get(call.key());
    String after = ONE.step(before, call.call());
    if (after == null) {
      return null;
    }
    return after.equals(before) ? state : state.with(call.key(), after);
  }

  @Override
  public boolean readOnly(Call call) {
    return ONE.readOnly(call.call());
  }

  @Override
  public long stateBytes(StoreState state) {
    return state.bytes();
  }

  @Override
  public String describe(Call call) {
    return ONE.describe(call.call()) + " at " + call.key();
  }

  /** An immutable string map, tuned because a search compares states millions of times. */
  public static final class StoreState {
    static final StoreState EMPTY = new StoreState(new String[0], new String[0], 0);

    /** Sorted; each key's value has the same index in {@code values}. */
    private final String[] keys;

    private final String[] values;
    private final int hash;

    private StoreState(String[] keys, String[] values, int hash) {
      this.keys = keys;
      this.values = values;
      this.hash = hash;
    }

    /** The value of the key; empty if there is none. */
    String get(String key) {
      int at = Arrays.binarySearch(keys, key);
      return at < 0 ? "" : values[at];
    }

    /** A copy with the key set to this value, which must not be empty. */
    StoreState with(String key, String value) {
      int found = Arrays.binarySearch(keys, key);
      if (found >= 0) {
        String[] changed = values.clone();
        changed[found] = value;
        return new StoreState(keys, changed, hash + pair(key, value) - pair(key, values[found]));
      }
      int at = -found - 1;
      return new StoreState(
          inserted(keys, at, key), inserted(values, at, value), hash + pair(key, value));
    }

    private static int pair(String key, String value) {
      return (31 * key.hashCode() + value.hashCode()) * 0x9E3779B9;
    }

    private static String[] inserted(String[] array, int at, String text) {
      String[] longer = Arrays.copyOf(array, array.length + 1);
      System.arraycopy(array, at, longer, at + 1, array.length - at);
      longer[at] = text;
      return longer;
    }

    long bytes() {
      return 64 + Arrays.stream(values).mapToLong(value -> 64 + 2L * value.length()).sum();
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof StoreState store
          && hash == store.hash
          && Arrays.equals(keys, store.keys)
          && Arrays.equals(values, store.values);
    }

    @Override
    public int hashCode() {
      return hash;
    }

    @Override
    public String toString() {
      StringBuilder text = new StringBuilder("{");
      for (int at = 0; at < keys.length; at++) {
        text.append(at == 0 ? "" : ", ").append(keys[at]).append('=').append(values[at]);
      }
      return text.append('}').toString();
    }
  }
}
