package dev.assay.history.formats;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryJson;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Hint;
import dev.assay.checker.history.HistoryException;
import dev.assay.checker.history.LineFields;
import dev.assay.checker.history.LineFields.Field;
import dev.assay.checker.history.Nil;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Builds entries from the operations of a foreign file. File order is event order and determines
 * the indexes. A history may omit {@code process} (on all lines) or {@code f} (which becomes {@code
 * txn}), and may hold only completions. Assay's own fields are named {@code assay/...}.
 */
final class LooseEntries {
  /** The default {@code f} when no line has one. */
  private static final String NAMELESS = "txn";

  /** A time given as a string, as spreadsheets may export it. */
  private static final Pattern TIME = Pattern.compile("\\s*\\d{1,18}\\s*");

  private final PositionPairs pairs = new PositionPairs();

  /** The {@code f} of each open operation, by id, or by process if it has no id. */
  private final Map<Object, String> open = new HashMap<>();

  /** The id of each process's latest dequeue within a drain. */
  private final Map<Actor, Long> drained = new HashMap<>();

  private long index;
  private boolean clients;
  private boolean anonymous;
  private boolean nameless;
  private boolean invoked;

  /** Whether a completion came before any invocation. */
  private boolean completionsAlone;

  boolean atStart() {
    return index == 0;
  }

  /**
   * Builds the next entry. Throws {@code HistoryException}, without a line number, if a field is
   * missing or of the wrong type, or the line completes an operation that is not open.
   */
  Entry entry(LineFields fields) {
    EntryType type = type(fields);
    Object process = fields.given(Field.ASSAY_PROCESS);
    process = process == null ? fields.given(Field.PROCESS) : process;
    String named = text(fields, Field.F);
    String f = named == null ? null : named.strip();
    Actor actor = process == null ? null : actor(process);
    if (actor != null && "dequeue".equals(f) && "drain".equals(open.get(actor))) {
      withinDrain(fields, type, actor);
    }
    if (actor != null && notOfAClient(fields, type, actor)) {
      EntryType stated = actor instanceof Actor.Client ? EntryType.EVENT : type;
      return entry(fields, stated, actor, f == null ? actor.toString() : f);
    }
    demandSameShape(actor == null, type, f, fields.get(Field.VALUE) instanceof List);
    if (type == EntryType.INVOKE) {
      demandInvocations();
    }
    if (actor != null) {
      return entry(fields, type, actor, name(identity(fields, actor), actor, type, f));
    }
    return anonymous(fields, type, f == null && nameless ? NAMELESS : f);
  }

  /**
   * Some Jepsen tests log the dequeues of a drain while the drain is open, under the same process.
   * Each gets an operation id, which lets it overlap the drain.
   */
  private void withinDrain(LineFields fields, EntryType type, Actor actor) {
    if (type == EntryType.INVOKE) {
      drained.put(actor, index);
    }
    if (fields.get(Field.ASSAY_OP) == null) {
      fields.set(Field.ASSAY_OP, drained.get(actor));
    }
  }

  /** True for events, nemesis lines, and {@code info} lines without an invocation. */
  private boolean notOfAClient(LineFields fields, EntryType type, Actor actor) {
    return type == EntryType.EVENT
        || actor instanceof Actor.Nemesis
        || (type == EntryType.INFO
            && !open.containsKey(identity(fields, actor))
            && (invoked || actor instanceof Actor.Node));
  }

  private static Object identity(LineFields fields, Actor actor) {
    return fields.get(Field.ASSAY_OP) instanceof Long op && op >= 0 ? (Object) op : actor;
  }

  private void demandInvocations() {
    if (completionsAlone) {
      throw new HistoryException(
          "this line is an invocation, but earlier lines are completions without"
              + " invocations; give every operation an invocation, or none");
    }
    invoked = true;
  }

  private void demandSameShape(
      boolean withoutProcess, EntryType type, @Nullable String f, boolean steps) {
    if (clients && withoutProcess != anonymous) {
      throw withoutProcess
          ? missing("process")
          : new HistoryException(
              "this line names a process, but earlier lines do not; name one on every"
                  + " line, or on none");
    }
    boolean unnamed =
        f == null && (type == EntryType.INVOKE || (!invoked && (withoutProcess || steps)));
    if (!clients) {
      nameless = unnamed;
    } else if (unnamed && !nameless) {
      throw missing("f");
    } else if (f != null && nameless) {
      throw new HistoryException(
          "this line has an :f, but earlier lines do not; give :f on every line, or on none");
    }
    anonymous = withoutProcess;
    clients = true;
  }

  /** Tracks open operations, and returns the line's {@code f} or else its invocation's. */
  private String name(Object identity, Actor actor, EntryType type, @Nullable String f) {
    String named = f == null && nameless ? NAMELESS : f;
    if (type == EntryType.INVOKE) {
      if (named == null) {
        throw missing("f");
      }
      if (open.put(identity, named) != null) {
        throw new HistoryException(
            "process %s invokes an operation while another is still open".formatted(actor));
      }
      return named;
    }
    String asked = open.remove(identity);
    if (asked == null) {
      if (invoked) {
        throw new HistoryException("this completion has no open invocation");
      }
      completionsAlone = true;
    }
    named = named == null ? asked : named;
    if (named == null) {
      throw missing("f");
    }
    if (asked != null && !asked.equals(named)) {
      throw new HistoryException(
          "this completion has :f %s, but its invocation has :f %s".formatted(named, asked));
    }
    return named;
  }

  private Entry anonymous(LineFields fields, EntryType type, @Nullable String f) {
    Object value = fields.get(Field.VALUE);
    if (type == EntryType.INVOKE && f != null) {
      return entry(fields, type, new Actor.Client(pairs.invoke(f, value, index)), f);
    }
    if (!invoked) {
      completionsAlone = true;
      return entry(fields, type, new Actor.Client(Math.toIntExact(index)), f);
    }
    PositionPairs.Open begun = pairs.complete(f, value, index);
    return entry(fields, type, new Actor.Client(begun.process()), begun.f());
  }

  private Entry entry(LineFields fields, EntryType type, Actor actor, @Nullable String f) {
    if (f == null) {
      throw missing("f");
    }
    String key = text(fields, Field.KEY);
    return new Entry(
        index++,
        time(fields.get(Field.TIME)),
        type,
        actor,
        f,
        fields.get(Field.ASSAY_OP) instanceof Long op && op >= 0 ? op : -1,
        key != null ? key : text(fields, Field.ASSAY_KEY),
        Boolean.TRUE.equals(fields.get(Field.ASSAY_SILENT)) ? null : value(fields),
        text(fields, Field.ERROR),
        text(fields, Field.NODE),
        text(fields, Field.ASSAY_SESSION),
        Boolean.TRUE.equals(fields.get(Field.FINAL))
            ? Hint.FINAL
            : hint(fields.get(Field.ASSAY_HINT)),
        fields.get(Field.ASSAY_ANSWERED) instanceof Boolean answered ? answered : null,
        text(fields, Field.ASSAY_ANSWERED_BY));
  }

  /** Appends the rebalances that Jepsen's Kafka test logs to the transaction's steps. */
  private static @Nullable Object value(LineFields fields) {
    if (!(fields.get(Field.REBALANCE_LOG) instanceof List<?> log)
        || !(fields.get(Field.VALUE) instanceof List<?> steps)
        || !steps.stream().allMatch(List.class::isInstance)) {
      return fields.get(Field.VALUE);
    }
    List<Object> keys = new ArrayList<>();
    for (Object event : log) {
      if (event instanceof Map<?, ?> map && map.get("keys") instanceof List<?> some) {
        keys.addAll(some);
      }
    }
    List<Object> all = new ArrayList<>(steps);
    all.add(List.of("rebalance", keys));
    return all;
  }

  private static long time(@Nullable Object value) {
    if (value == null || value instanceof Long) {
      return value == null ? -1 : Math.max(-1, (Long) value);
    }
    return switch (value) {
      case Double late when late >= 0 && late < Long.MAX_VALUE -> late.longValue();
      case String text when TIME.matcher(text).matches() -> Long.parseLong(text.strip());
      default -> -1;
    };
  }

  private static EntryType type(LineFields fields) {
    String own = text(fields, Field.ASSAY_TYPE);
    String word = own != null ? own : text(fields, Field.TYPE);
    if (word == null) {
      throw missing("type");
    }
    return switch (word.strip().toLowerCase(Locale.ROOT)) {
      case "invoke" -> EntryType.INVOKE;
      case "ok" -> EntryType.OK;
      case "fail" -> EntryType.FAIL;
      case "info" -> EntryType.INFO;
      case "event" -> {
        if (own == null) {
          throw new HistoryException("only histories written by Assay may use the type :event");
        }
        yield EntryType.EVENT;
      }
      default -> throw new HistoryException("unknown type :" + word);
    };
  }

  private static Actor actor(Object process) {
    if (process instanceof Long number) {
      if (number < 0 || number > Integer.MAX_VALUE) {
        throw new HistoryException("the process number %d is out of range".formatted(number));
      }
      return new Actor.Client(number.intValue());
    }
    String name = String.valueOf(text(process)).strip();
    return name.equals("nemesis") ? new Actor.Nemesis() : new Actor.Node(name);
  }

  private static @Nullable Hint hint(@Nullable Object value) {
    if (!(value instanceof Map<?, ?> map)) {
      return null;
    }
    String order = text(map.get("order"));
    String scope = text(map.get("scope"));
    String number = text(map.get("value"));
    return order == null || scope == null || number == null ? null : new Hint(order, scope, number);
  }

  private static @Nullable String text(LineFields fields, Field field) {
    return text(fields.given(field));
  }

  private static @Nullable String text(@Nullable Object value) {
    return value == null || value instanceof String
        ? (String) value
        : switch (value) {
          case Nil _ -> null;
          case Long _, Double _, Boolean _, List<?> _, Map<?, ?> _ -> EntryJson.valueText(value);
          default -> throw new HistoryException("not a string: " + value);
        };
  }

  private static HistoryException missing(String name) {
    return new HistoryException("the field :%s is missing".formatted(name));
  }
}
