package dev.assay.workloads;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.core.generator.Dice;
import dev.assay.core.generator.Generators;
import dev.assay.core.run.Seed;
import dev.assay.core.spi.Context;
import dev.assay.core.spi.Coordination.Mode;
import dev.assay.core.spi.Coordination.Refusal;
import dev.assay.core.spi.Coordination.Reply;
import dev.assay.core.spi.Coordination.Request;
import dev.assay.core.spi.Coordination.Stat;
import dev.assay.core.spi.Generator;
import dev.assay.core.spi.Operation;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Applies every kind of change to a small tree, whose paths are relative to the run's folder,
 * {@code /}. The final phase reads the whole tree on every node twice; the second round starts
 * after the first has finished everywhere, so nothing that was seen may be missing or older.
 *
 * <ul>
 *   <li>{@code change} takes a map whose op is create (with path, data, mode), set (path, data),
 *       delete (path) or multi (parts). A create's result adds the actual path as {@code created}.
 *   <li>{@code look} is a plain read of a path. It returns the path with all stat fields, or the
 *       path alone if the node is absent.
 *   <li>{@code inspect} walks the tree after a {@code sync}, and returns each node's path, stat and
 *       data. Nodes that are deleted meanwhile are left out.
 * </ul>
 */
public final class ReplicaWorkload extends BuiltInWorkload {
  static final String CHANGE = "change";
  static final String LOOK = "look";
  static final String INSPECT = "inspect";
  static final String CREATED = "created";

  public ReplicaWorkload() {
    var draft = new WorkloadDescriptor.Draft("replicas", CHANGE, LOOK);
    draft.extras = List.of(EMPTYING);
    draft.afterCrash =
        (seed, _, first) -> new ReplicaGenerator(new Dice(seed), first, new TreeSet<>());
    draft.reads = List.of(LOOK);
    draft.description =
        "Apply every kind of write to a small znode tree, and compare the nodes' copies of it"
            + " at the end";
    super(draft);
  }

  @Override
  public Generator main(Seed seed, int concurrency) {
    return emptying(
        it -> it.value() instanceof Map<?, ?> change && "delete".equals(change.get("op")),
        new ReplicaGenerator(new Dice(seed), 0, new TreeSet<>()));
  }

  @Override
  public Generator finalReads(List<String> keys) {
    Operation inspect = new Operation(INSPECT, null, null);
    Generator each = Generators.eachNode(Generators.untilOk(inspect));
    return Generators.phases(each, each);
  }

  @Override
  void execute(Operation operation, Conversation conversation) {
    switch (operation.f()) {
      case CHANGE -> change(required(Map.class, operation.value(), "value"), conversation);
      case LOOK -> look(text(operation.value(), "path"), conversation);
      case INSPECT -> conversation.sync(conversation.paths.root(), new Walk(conversation)::go);
      default -> throw new IllegalArgumentException("unknown tree operation: " + operation);
    }
  }

  private static String text(@Nullable Object map, String name) {
    return field(String.class, map, name);
  }

  private static Request request(Map<?, ?> change, NodePaths paths) {
    if (!"multi".equals(change.get("op"))) {
      return single(change, paths);
    }
    List<?> parts = change.get("parts") instanceof List<?> asked ? asked : List.of();
    return new Request.Multi(
        parts.stream().map(part -> single(required(Map.class, part, "part"), paths)).toList());
  }

  private static Request.Single single(Map<?, ?> change, NodePaths paths) {
    String path = paths.absolute(text(change, "path"));
    return switch (text(change, "op")) {
      case "create" -> new Request.Create(path, data(change), mode(text(change, "mode")));
      case "set" -> new Request.SetData(path, data(change), ANY_VERSION);
      case "delete" -> new Request.Delete(path, ANY_VERSION);
      default -> throw new IllegalArgumentException("no such change: " + change);
    };
  }

  private static byte[] data(Map<?, ?> change) {
    return text(change, "data").getBytes(StandardCharsets.UTF_8);
  }

  private static Mode mode(String word) {
    return Stream.of(Mode.values())
        .filter(mode -> Notices.word(mode).equals(word))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("no such mode: " + word));
  }

  private void change(Map<?, ?> change, Conversation conversation) {
    // The changes are random, so a working server refuses many of them.
    Map<Refusal, Runnable> refused = new EnumMap<>(Refusal.class);
    for (Refusal why : Refusal.values()) {
      refused.put(why, () -> conversation.fail("the change was refused: " + why));
    }
    conversation.change(
        request(change, conversation.paths),
        "the change",
        done -> conversation.ok(changed(change, done, conversation.paths), done.zxid()),
        refused);
  }

  private @Nullable Object changed(Map<?, ?> change, Reply.Done done, NodePaths paths) {
    @Nullable String created = done.path();
    if (!"create".equals(change.get("op")) || created == null) {
      return null;
    }
    Map<Object, Object> value = new LinkedHashMap<>(change);
    value.put(CREATED, created.substring(paths.root().length()));
    return value;
  }

  private void look(String path, Conversation conversation) {
    conversation.look(
        new Request.Exists(conversation.paths.absolute(path)),
        reply -> {
          if (reply instanceof Reply.Done(String _, Stat stat, String _) && stat != null) {
            conversation.ok(shown(path, stat), null);
          } else if (reply instanceof Reply.Refused(Refusal why) && why == Refusal.NO_NODE) {
            conversation.ok(Map.of("path", path), null);
          } else {
            conversation.fail("the read returned " + reply);
          }
        });
  }

  private static Map<String, Object> shown(String path, Stat stat) {
    Map<String, Object> shown = Maps.fields("path", path, "czxid", stat.czxid());
    shown.put("mzxid", stat.mzxid());
    shown.put("pzxid", stat.pzxid());
    shown.put("ctime", stat.ctimeMillis());
    shown.put("mtime", stat.mtimeMillis());
    shown.put("version", (long) stat.version());
    shown.put("childVersion", (long) stat.childVersion());
    shown.put("owner", stat.owner());
    shown.put("children", (long) stat.children());
    return shown;
  }

  /** An inspection in progress, used by one conversation: the paths left and the nodes seen. */
  private static final class Walk {
    private final Conversation conversation;
    private final Deque<String> left = new ArrayDeque<>(List.of("/"));
    private final List<Object> nodes = new ArrayList<>();

    Walk(Conversation conversation) {
      this.conversation = conversation;
    }

    void go() {
      String path = left.pollFirst();
      if (path == null) {
        conversation.ok(nodes, null);
        return;
      }
      conversation.read(
          conversation.paths.absolute(path),
          "reading a znode returned",
          data -> {
            Map<String, Object> shown = shown(path, data.stat());
            shown.put("data", new String(data.data(), StandardCharsets.UTF_8));
            nodes.add(shown);
            if (data.stat().children() == 0) {
              go();
            } else {
              children(path);
            }
          },
          this::go);
    }

    private void children(String path) {
      conversation.names(
          conversation.paths.absolute(path),
          "listing the children returned",
          names -> {
            String prefix = path.equals("/") ? "/" : path + "/";
            names.stream().sorted().forEach(name -> left.addLast(prefix + name));
            go();
          },
          this::go);
    }
  }

  /**
   * Changes a small tree of folders with fixed and sequential children. {@code known} has the paths
   * that should exist, going by acknowledged changes alone, so most requests are possible. {@code
   * nextMark} makes data unique.
   */
  record ReplicaGenerator(Dice dice, long nextMark, SortedSet<String> known)
      implements EagerGenerator {
    private static final int FOLDERS = 5;
    private static final int NAMES = 6;

    /** From this many known paths on, every change is a deletion. */
    private static final int MOST_KNOWN = 50;

    private static final double LOOKS = 0.4;

    /** How often a path is chosen regardless of whether it is known to exist. */
    private static final double WRONG_GUESSES = 0.05;

    @Override
    public Step step(Context context, int process, RandomGenerator random) {
      Operation operation =
          random.nextDouble() < LOOKS
              ? new Operation(LOOK, null, Map.of("path", any(random)))
              : new Operation(CHANGE, null, change(random));
      return new Step(operation, new ReplicaGenerator(dice.next(), nextMark + 3, known));
    }

    private static String folder(RandomGenerator random) {
      return "/t" + random.nextInt(FOLDERS);
    }

    /** A random path with a fixed name. */
    private static String path(RandomGenerator random) {
      String folder = folder(random);
      return random.nextInt(NAMES) == 0 ? folder : folder + "/c" + random.nextInt(NAMES);
    }

    private String any(RandomGenerator random) {
      return known.isEmpty() || random.nextDouble() < WRONG_GUESSES
          ? path(random)
          : new ArrayList<>(known).get(random.nextInt(known.size()));
    }

    private Map<String, Object> change(RandomGenerator random) {
      int kind = random.nextInt(10);
      if (known.size() >= MOST_KNOWN || kind == 0) {
        return delete(leaf(random));
      }
      return switch (kind) {
        case 1, 2, 3 -> set(any(random), nextMark);
        case 4 -> sequential(random);
        case 5 -> multi(random);
        default -> create(random, nextMark);
      };
    }

    /** A node without known children, so that a folder is deleted only when it seems empty. */
    private String leaf(RandomGenerator random) {
      String chosen = any(random);
      String prefix = chosen + "/";
      SortedSet<String> below = known.tailSet(prefix);
      return !below.isEmpty() && below.first().startsWith(prefix) ? below.first() : chosen;
    }

    private Map<String, Object> create(RandomGenerator random, long mark) {
      String path = path(random);
      String folder = path.substring(0, 3);
      boolean child = path.length() > folder.length() && known.contains(folder);
      if (!child) {
        return create(folder, random.nextInt(3) == 0 ? Mode.CONTAINER : Mode.PERSISTENT, mark);
      }
      Mode mode =
          switch (random.nextInt(6)) {
            case 0, 1 -> Mode.EPHEMERAL;
            case 2 -> Mode.TTL;
            default -> Mode.PERSISTENT;
          };
      return create(path, mode, mark);
    }

    private Map<String, Object> sequential(RandomGenerator random) {
      Mode mode = random.nextBoolean() ? Mode.PERSISTENT_SEQUENTIAL : Mode.EPHEMERAL_SEQUENTIAL;
      return create(folder(random) + "/s", mode, nextMark);
    }

    /** A multi; some have an impossible part, and must then have no effect. */
    private Map<String, Object> multi(RandomGenerator random) {
      List<Object> parts = new ArrayList<>();
      parts.add(set(any(random), nextMark));
      parts.add(
          random.nextBoolean() ? set(any(random), nextMark + 1) : create(random, nextMark + 1));
      if (random.nextBoolean()) {
        parts.add(delete(leaf(random)));
      }
      return Maps.fields("op", "multi", "parts", parts);
    }

    private static Map<String, Object> create(String path, Mode mode, long mark) {
      String word = Notices.word(mode);
      return Maps.fields("op", "create", "path", path, "data", "d" + mark, "mode", word);
    }

    private static Map<String, Object> set(String path, long mark) {
      return Maps.fields("op", "set", "path", path, "data", "d" + mark);
    }

    private static Map<String, Object> delete(String path) {
      return Maps.fields("op", "delete", "path", path);
    }

    @Override
    public Generator update(Context context, Entry entry) {
      if (!entry.type().completes() || !(entry.value() instanceof Map<?, ?> value)) {
        return this;
      }
      boolean done = entry.type() == EntryType.OK && entry.f().equals(CHANGE);
      boolean absent = entry.f().equals(LOOK) && !value.containsKey("czxid");
      if (!done && !absent) {
        return this;
      }
      SortedSet<String> next = new TreeSet<>(known);
      if (absent) {
        next.remove(String.valueOf(value.get("path")));
      } else {
        apply(value, next);
      }
      return new ReplicaGenerator(dice, nextMark, next);
    }

    private static void apply(Map<?, ?> change, SortedSet<String> known) {
      if (change.get("parts") instanceof List<?> parts) {
        parts.forEach(part -> apply((Map<?, ?>) part, known));
        return;
      }
      @Nullable Object created = change.get(CREATED);
      String path = String.valueOf(created == null ? change.get("path") : created);
      if ("create".equals(change.get("op"))) {
        known.add(path);
      } else if ("delete".equals(change.get("op"))) {
        known.remove(path);
      }
    }
  }
}
