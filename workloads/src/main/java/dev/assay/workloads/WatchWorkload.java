package dev.assay.workloads;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import dev.assay.checker.history.Nil;
import dev.assay.core.generator.Dice;
import dev.assay.core.run.Seed;
import dev.assay.core.spi.Context;
import dev.assay.core.spi.Coordination.Mode;
import dev.assay.core.spi.Coordination.Reply;
import dev.assay.core.spi.Coordination.Request;
import dev.assay.core.spi.Generator;
import dev.assay.core.spi.Generator.Next;
import dev.assay.core.spi.Operation;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tests that a watch fires once for the next change, before its session sees that change.
 *
 * <p>{@code write} sets a key, creating it if necessary, and returns {@code [value, version]}.
 * {@code observe} reads and watches a key, after a {@code sync} if its value is {@link #SYNCED}.
 * {@code add} creates a numbered child of a folder (the key); {@code list} reads and watches its
 * children.
 *
 * <p>The result of {@code observe} or {@code list} has {@code late} if the system may notify after
 * showing a change, and {@code wakes} on a ring, where a watch may fire on a new connection without
 * a change. An operation sets at most one watch, and returns the state that the watch starts from;
 * otherwise the expected events would be ambiguous.
 */
public final class WatchWorkload extends BuiltInWorkload {
  static final String WRITE = "write";
  static final String OBSERVE = "observe";
  static final String ADD = "add";
  static final String LIST = "list";

  /** The value of an {@code observe} that must follow a {@code sync}. */
  static final Map<String, Object> SYNCED = Map.of("synced", true);

  /** The keys read on each node in the final phase; few, as new sessions' watches show little. */
  private static final int FINAL_KEYS = 5;

  public WatchWorkload() {
    var draft = new WorkloadDescriptor.Draft("watch", WRITE, OBSERVE, ADD, LIST);
    draft.description =
        "Change znodes while other sessions watch them; checks the watch notifications";
    draft.reads = List.of(OBSERVE, LIST);
    draft.afterCrash =
        toLatestKeys(
            "k0", (key, value) -> new Operation(key.startsWith("k") ? WRITE : ADD, key, value));
    super(draft);
  }

  @Override
  public Generator main(Seed seed, int concurrency) {
    return new WatchGenerator(new Dice(seed), 0, List.of());
  }

  @Override
  public Generator finalReads(List<String> keys) {
    List<String> last =
        keys.reversed().stream().filter(key -> key.startsWith("k")).limit(FINAL_KEYS).toList();
    return onEachNode(last, OBSERVE, null);
  }

  @Override
  void execute(Operation operation, Conversation conversation) {
    String path = conversation.paths.of(key(operation));
    switch (operation.f()) {
      case WRITE -> {
        long value = number(operation);
        conversation.put(
            path,
            NumberText.of(value),
            "write",
            done -> conversation.ok(List.of(value, (long) done.version()), done.zxid()));
      }
      case OBSERVE -> {
        if (SYNCED.equals(operation.value())) {
          conversation.sync(path, () -> observe(path, conversation));
        } else {
          observe(path, conversation);
        }
      }
      case ADD ->
          conversation.create(
              path + "/" + number(operation),
              Conversation.NOTHING,
              Mode.PERSISTENT,
              "the addition");
      case LIST -> list(path, conversation);
      default -> throw new IllegalArgumentException("unknown watch operation: " + operation);
    }
  }

  private void observe(String path, Conversation conversation) {
    conversation.look(
        new Request.GetData(path, true),
        "the observation",
        Reply.Data.class,
        data -> shown("value", NumberText.shown(data.data()), data.version(), conversation),
        () -> observeAbsent(path, conversation));
  }

  /** A read of an absent node sets no watch. */
  private void observeAbsent(String path, Conversation conversation) {
    conversation.look(
        new Request.Exists(path, true),
        "the observation",
        Reply.Done.class,
        // The node is watched now, but another read could show a later state than the watch has.
        _ -> conversation.fail("the znode was created between two reads"),
        () -> shown("value", Nil.NIL, -1, conversation));
  }

  private void shown(String what, Object state, long version, Conversation conversation) {
    Map<String, Object> shown = Maps.fields(what, state, "version", version);
    if (!conversation.tellsBeforeAnswers()) {
      shown.put("late", true);
    }
    if (conversation.paths.moving()) {
      shown.put("wakes", true);
    }
    conversation.ok(shown, null);
  }

  private void list(String folder, Conversation conversation) {
    conversation.look(
        new Request.GetChildren(folder, true),
        "listing the children",
        Reply.Names.class,
        reply -> {
          List<String> children = reply.names().stream().sorted().toList();
          shown("children", children, reply.stat().childVersion(), conversation);
        },
        () -> conversation.fail("the parent znode does not exist yet"));
  }

  /**
   * Writers change a few keys and folders, which observers on the same nodes read. A notified
   * observer rereads before doing anything else; all also reread unprompted, which exposes missed
   * events. Fresh keys and folders replace old ones, so that creations are watched too and no
   * folder grows large.
   *
   * @param changes the number of writes and adds so far, which is also the next value
   * @param due the notifications that observers have not yet followed with a read
   */
  record WatchGenerator(Dice dice, long changes, List<Due> due) implements EagerGenerator {
    private static final int ACTIVE_KEYS = 3;
    private static final int ACTIVE_FOLDERS = 2;

    /** After this many changes, a fresh key and a fresh folder replace the oldest ones. */
    private static final long GENERATION = 60;

    private static final double ADDITIONS = 0.25;
    private static final double LISTS = 0.3;

    /** A read that a notified process must perform. */
    record Due(int process, String f, String key) {}

    WatchGenerator {
      due = List.copyOf(due);
    }

    @Override
    public Next next(Context context) {
      for (Due look : due) {
        if (context.free().contains(look.process())) {
          Operation operation = new Operation(look.f(), look.key(), null);
          List<Due> left = due.stream().filter(other -> !other.equals(look)).toList();
          Generator after = new WatchGenerator(dice, changes, left);
          return new Next.Emit(operation, look.process(), context.nowNanos(), after);
        }
      }
      return EagerGenerator.super.next(context);
    }

    /** Observers also watch the key that becomes active next. */
    @Override
    public Step step(Context context, int process, RandomGenerator random) {
      if (!writes(context, process, random)) {
        return random.nextDouble() < LISTS
            ? step(LIST, folder(random), null, changes)
            : step(OBSERVE, key(random.nextInt(ACTIVE_KEYS + 1)), null, changes);
      }
      return random.nextDouble() < ADDITIONS
          ? step(ADD, folder(random), changes, changes + 1)
          : step(WRITE, key(random.nextInt(ACTIVE_KEYS)), changes, changes + 1);
    }

    private Step step(String f, String key, @Nullable Object value, long nextChange) {
      return new Step(
          new Operation(f, key, value), new WatchGenerator(dice.next(), nextChange, due));
    }

    /** The first slot of each node observes, the second writes, and so on. */
    private static boolean writes(Context context, int process, RandomGenerator random) {
      int nodes = context.nodes().size();
      if (context.slots() <= nodes) {
        return random.nextBoolean();
      }
      return process % context.slots() / nodes % 2 == 1;
    }

    private String key(int offset) {
      return "k" + (changes / GENERATION + offset);
    }

    private String folder(RandomGenerator random) {
      return "d" + (changes / GENERATION + random.nextInt(ACTIVE_FOLDERS));
    }

    @Override
    public Generator after(Context context, int process, Entry entry) {
      return switch (entry.type()) {
        case EVENT -> onNotice(process, entry);
        // The process is not used again, and its watches are gone.
        case INFO -> {
          List<Due> left = due.stream().filter(look -> look.process() != process).toList();
          yield new WatchGenerator(dice, changes, left);
        }
        case INVOKE, OK, FAIL -> this;
      };
    }

    private Generator onNotice(int process, Entry event) {
      String key = event.key();
      if (key == null || !event.f().equals(Notices.WATCH) || !(event.value() instanceof Map)) {
        return this;
      }
      boolean children = "children-changed".equals(Events.fields(event).get(Notices.CHANGE));
      Due look = new Due(process, children ? LIST : OBSERVE, key);
      List<Due> more = Stream.concat(due.stream(), Stream.of(look)).distinct().toList();
      return new WatchGenerator(dice, changes, more);
    }
  }
}
