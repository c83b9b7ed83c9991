package dev.assay.workloads;

import dev.assay.checker.persistent.PersistentWatchChecker;
import dev.assay.core.generator.Dice;
import dev.assay.core.run.Seed;
import dev.assay.core.spi.Client;
import dev.assay.core.spi.Context;
import dev.assay.core.spi.Coordination;
import dev.assay.core.spi.Coordination.Mode;
import dev.assay.core.spi.Coordination.Refusal;
import dev.assay.core.spi.Coordination.Reply;
import dev.assay.core.spi.Coordination.Request;
import dev.assay.core.spi.Coordination.WatchKind;
import dev.assay.core.spi.Generator;
import dev.assay.core.spi.Operation;
import dev.assay.core.spi.Outcome;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * Tests ZooKeeper's persistent and recursive watches. Every client changes a small tree, and sets
 * and removes watches of all kinds on its paths. Now and then it drops its connection, and resumes
 * its session. The package of {@link PersistentWatchChecker} defines the operations.
 *
 * <p>The counter of changes is the version of the run's folder, which each change sets in the same
 * multi. A client reads it just before and just after each request that sets or removes a watch, so
 * that the history shows at which position that happened.
 */
public final class PersistentWatchWorkload extends BuiltInWorkload {
  private static final String CREATE = "create";
  private static final String SET = "set";
  private static final String DELETE = "delete";
  private static final String ADD_WATCH = "add-watch";
  private static final String REMOVE_WATCH = "remove-watch";
  private static final String RECONNECT = "reconnect";

  public PersistentWatchWorkload() {
    var draft =
        new WorkloadDescriptor.Draft(
            "watch-persistent", CREATE, SET, DELETE, ADD_WATCH, REMOVE_WATCH);
    draft.description =
        "Set and remove persistent, recursive and one-shot watches while all clients change znodes";
    draft.specialApi = "ZooKeeper's persistent watches, which came with release 3.6";
    draft.reads = List.of(ADD_WATCH, REMOVE_WATCH, RECONNECT);
    draft.afterCrash = (seed, _, _) -> new TreeGenerator(new Dice(seed));
    draft.priority = 2;
    super(draft);
  }

  @Override
  public Generator main(Seed seed, int concurrency) {
    return new TreeGenerator(new Dice(seed));
  }

  @Override
  Client client(Coordination session, NodePaths paths) {
    return new WatchingClient(session, paths);
  }

  /** Needs the listener, to record each position in its place among the events and completions. */
  private static final class WatchingClient implements Client {
    private final SessionClient client;
    private volatile Consumer<Notice> listener = _ -> {};
    private volatile String node = "";

    WatchingClient(Coordination session, NodePaths paths) {
      client = new SessionClient(session, paths, this::execute, this::note);
    }

    private void execute(Operation operation, Conversation conversation) {
      if (operation.f().equals(RECONNECT)) {
        reconnect(conversation);
        return;
      }
      String path = conversation.paths.of(key(operation));
      switch (operation.f()) {
        case CREATE ->
            change(new Request.Create(path, Conversation.NOTHING, Mode.PERSISTENT), conversation);
        case SET -> change(touch(path), conversation);
        case DELETE -> change(new Request.Delete(path, ANY_VERSION), conversation);
        case ADD_WATCH, REMOVE_WATCH -> {
          String kind = required(String.class, operation.value(), "kind");
          readPosition(conversation);
          if (operation.f().equals(ADD_WATCH)) {
            add(kind, path, conversation);
          } else {
            remove(kind, path, conversation);
          }
          readPosition(conversation);
        }
        default -> throw new IllegalArgumentException("unknown watch operation: " + operation);
      }
    }

    private void note(Coordination.Notice notice) {
      if (notice instanceof Coordination.Notice.Connected connected) {
        node = connected.node();
      }
    }

    /** Stays on its node, so that every node keeps clients for the check of progress. */
    private void reconnect(Conversation conversation) {
      if (node.isEmpty()) {
        conversation.notDone("not connected");
      } else {
        conversation.look(new Request.Move(node), _ -> conversation.ok(null, null));
      }
    }

    private static Request.Single touch(String path) {
      return new Request.SetData(path, Conversation.NOTHING, ANY_VERSION);
    }

    private static void change(Request.Single change, Conversation conversation) {
      conversation.change(
          new Request.Multi(List.of(touch(conversation.paths.root()), change)),
          "the change",
          done -> {
            if (done.stat() == null) {
              conversation.unknown("the multi returned no version");
            } else {
              conversation.ok((long) done.version(), done.zxid());
            }
          },
          refusals(conversation));
    }

    private static Map<Refusal, Runnable> refusals(Conversation conversation) {
      Map<Refusal, Runnable> all = new EnumMap<>(Refusal.class);
      all.put(Refusal.NO_NODE, () -> conversation.fail("the znode or its parent does not exist"));
      all.put(Refusal.NODE_EXISTS, () -> conversation.fail("the znode exists"));
      all.put(Refusal.NOT_EMPTY, () -> conversation.fail("the znode has children"));
      return all;
    }

    private void readPosition(Conversation conversation) {
      conversation.ask(
          new Request.GetData(conversation.paths.root()),
          reply -> {
            if (reply instanceof Reply.Data folder) {
              listener.accept(new Notice("position", null, (long) folder.version()));
            }
          });
    }

    /** A request without a reply sets no watch: the client does not restore it on a connection. */
    private static void add(String kind, String path, Conversation conversation) {
      Request request =
          switch (kind) {
            case "data" -> new Request.GetData(path, true);
            case "exists" -> new Request.Exists(path, true);
            case "children" -> new Request.GetChildren(path, true);
            case "persistent" -> new Request.Follow(path);
            case "recursive" -> new Request.Listen(path);
            default -> throw new IllegalArgumentException("unknown kind of watch: " + kind);
          };
      conversation.look(
          request,
          reply -> {
            boolean absent = reply.equals(new Reply.Refused(Refusal.NO_NODE));
            if (!(reply instanceof Reply.Refused) || (absent && kind.equals("exists"))) {
              conversation.ok(null, null);
            } else if (absent) {
              conversation.fail("the znode does not exist");
            } else {
              conversation.unexpected("the watch", reply);
            }
          });
    }

    private static void remove(String kind, String path, Conversation conversation) {
      conversation.change(
          new Request.Unwatch(path, WatchKind.valueOf(kind.toUpperCase(Locale.ROOT))),
          "the removal",
          _ -> conversation.ok(null, null),
          Map.of(Refusal.OTHER, () -> conversation.fail(PersistentWatchChecker.NO_WATCH)));
    }

    @Override
    public void listen(Consumer<Notice> someone) {
      listener = someone;
      client.listen(someone);
    }

    @Override
    public void invoke(Operation operation, Consumer<Outcome> completion) {
      client.invoke(operation, completion);
    }

    @Override
    public String session() {
      return client.session();
    }

    @Override
    public void close() {
      client.close();
    }
  }

  /** Draws each operation independently, so that watches of all kinds meet in every order. */
  record TreeGenerator(Dice dice) implements EagerGenerator {
    /** Nested paths, and one that merely starts like its sibling. */
    private static final List<String> PATHS = List.of("a", "a/b", "a/b/c", "a/bc");

    private static final List<String> CHANGES = List.of(CREATE, SET, DELETE);
    private static final List<String> ADDED =
        List.of("data", "exists", "children", "persistent", "recursive");
    private static final List<String> REMOVED =
        List.of("data", "children", "persistent", "recursive", "any");

    /** Rare, since ZooKeeper's client pauses for up to a second before it reconnects. */
    private static final double RECONNECTIONS = 0.01;

    private static final double ADDITIONS = 0.2;
    private static final double REMOVALS = 0.2;

    @Override
    public Step step(Context context, int process, RandomGenerator random) {
      double draw = random.nextDouble();
      String path = pick(random, PATHS);
      Operation operation;
      if (draw < RECONNECTIONS) {
        operation = new Operation(RECONNECT, null, null);
      } else if (draw < RECONNECTIONS + ADDITIONS) {
        operation = new Operation(ADD_WATCH, path, pick(random, ADDED));
      } else if (draw < RECONNECTIONS + ADDITIONS + REMOVALS) {
        operation = new Operation(REMOVE_WATCH, path, pick(random, REMOVED));
      } else {
        operation = new Operation(pick(random, CHANGES), path, null);
      }
      return new Step(operation, new TreeGenerator(dice.next()));
    }

    private static String pick(RandomGenerator random, List<String> all) {
      return all.get(random.nextInt(all.size()));
    }
  }
}
