package dev.assay.workloads;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.core.generator.Dice;
import dev.assay.core.run.Seed;
import dev.assay.core.spi.Client;
import dev.assay.core.spi.Context;
import dev.assay.core.spi.Coordination;
import dev.assay.core.spi.Coordination.Mode;
import dev.assay.core.spi.Coordination.Notice;
import dev.assay.core.spi.Coordination.Refusal;
import dev.assay.core.spi.Coordination.Reply;
import dev.assay.core.spi.Coordination.Request;
import dev.assay.core.spi.Generator;
import dev.assay.core.spi.Operation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * Tests ACLs: each client is a separate user with a private node, tries to access the nodes of
 * others, and watches all changes. The nodes are in boxes (container nodes), which are deleted
 * automatically when empty.
 */
public final class AccessWorkload extends BuiltInWorkload {
  public AccessWorkload() {
    var draft = new WorkloadDescriptor.Draft("access", "enter", "write", "leave", "pry", "listen");
    draft.description =
        "Use ACL-protected znodes, and try to read other clients' znodes; checks that the "
            + "ACLs are enforced";
    draft.reads = List.of(AccessOperations.PRY, AccessOperations.LISTEN);
    draft.afterCrash =
        (seed, keys, _) ->
            new AccessGenerator(new Dice(seed), 0, Map.of(), keys.reversed(), new TreeSet<>());
    super(draft);
  }

  @Override
  public Generator main(Seed seed, int concurrency) {
    return new AccessGenerator(new Dice(seed), 0, Map.of(), List.of(), new TreeSet<>());
  }

  @Override
  Client client(Coordination session, NodePaths paths) {
    AccessOperations operations = new AccessOperations(paths);
    return new SessionClient(session, paths, operations::execute, operations::onNotice);
  }

  /**
   * Clients enter a box, write and leave, and in between probe nodes that others recently created.
   * Fresh boxes replace old ones after a number of changes.
   *
   * @param inside each process's own node
   * @param recent the recently created nodes, newest last
   * @param listening the processes that have set a watch
   */
  record AccessGenerator(
      Dice dice,
      long changes,
      Map<Integer, String> inside,
      List<String> recent,
      SortedSet<Integer> listening)
      implements EagerGenerator {
    private static final int MOST_RECENT = 12;
    private static final long GENERATION = 80;
    private static final int BOXES = 2;
    private static final double PRIES = 0.4;
    private static final double LEAVES = 0.4;

    AccessGenerator {
      inside = Collections.unmodifiableMap(new TreeMap<>(inside));
      recent = List.copyOf(recent);
      listening = Collections.unmodifiableSortedSet(new TreeSet<>(listening));
    }

    @Override
    public Step step(Context context, int process, RandomGenerator random) {
      return new Step(
          operation(process, random),
          new AccessGenerator(dice.next(), changes + 1, inside, recent, listening));
    }

    private Operation operation(int process, RandomGenerator random) {
      String user = "p" + process;
      if (!listening.contains(process) && random.nextBoolean()) {
        return new Operation(AccessOperations.LISTEN, null, Map.of("user", user));
      }
      List<String> others =
          recent.stream().filter(key -> !AccessOperations.owner(key).equals(user)).toList();
      if (!others.isEmpty() && random.nextDouble() < PRIES) {
        // Favours the newest node, which a server may not know yet.
        int back = random.nextBoolean() ? 0 : random.nextInt(others.size());
        List<String> ways = AccessOperations.WAYS;
        Object value = Maps.fields("user", user, "by", ways.get(random.nextInt(ways.size())));
        return new Operation(AccessOperations.PRY, others.get(others.size() - 1 - back), value);
      }
      String own = inside.get(process);
      if (own == null) {
        String box = "c" + (changes / GENERATION + random.nextInt(BOXES));
        return new Operation(AccessOperations.ENTER, box + "/" + user, Map.of("user", user));
      }
      String f = random.nextDouble() < LEAVES ? AccessOperations.LEAVE : AccessOperations.WRITE;
      return new Operation(f, own, Map.of("user", user));
    }

    @Override
    public Generator after(Context context, int process, Entry entry) {
      Map<Integer, String> now = new TreeMap<>(inside);
      List<String> entered = new ArrayList<>(recent);
      SortedSet<Integer> hear = new TreeSet<>(listening);
      String key = entry.key();
      if (entry.type() == EntryType.INFO) {
        now.remove(process);
        hear.remove(process);
      } else if (Notices.isOver(entry)) {
        hear.remove(process);
      } else if (entry.type() == EntryType.OK) {
        switch (entry.f()) {
          case AccessOperations.LISTEN -> hear.add(process);
          case AccessOperations.LEAVE -> now.remove(process);
          case AccessOperations.ENTER -> {
            if (key != null) {
              now.put(process, key);
              entered.remove(key);
              entered.add(key);
            }
          }
          default -> {}
        }
      } else {
        return this;
      }
      List<String> last =
          entered.subList(Math.max(0, entered.size() - MOST_RECENT), entered.size());
      return new AccessGenerator(dice, changes, now, last, hear);
    }
  }

  /**
   * Operations on private nodes. The key is {@code box/owner}. The value is a map with the
   * requesting {@code user}; the result adds {@code found}: {@code done}, {@code refused}, or
   * {@code nothing} if the node does not exist.
   *
   * <ul>
   *   <li>{@code enter} creates the user's node, and the box if necessary; {@code write} changes
   *       its data, and {@code leave} deletes it;
   *   <li>{@code pry} accesses another user's node in the one of the {@link #WAYS} named by {@code
   *       by};
   *   <li>{@code listen} watches all changes until the session ends.
   * </ul>
   */
  static final class AccessOperations {
    static final String ENTER = "enter";
    static final String WRITE = "write";
    static final String LEAVE = "leave";
    static final String PRY = "pry";
    static final String LISTEN = "listen";

    /**
     * Deletion is not included, since the box's ACL governs it. The last way authenticates with the
     * owner's name and a password that no other client uses.
     */
    static final List<String> WAYS = List.of("read", "set", "multi", "name");

    /** A box may be deleted again before a node is created in it. */
    private static final int MOST_ATTEMPTS = 5;

    private final NodePaths paths;
    private boolean proven;

    AccessOperations(NodePaths paths) {
      this.paths = paths;
    }

    static String owner(String key) {
      return key.substring(key.indexOf('/') + 1);
    }

    /** Authentication lasts as long as the session. */
    void onNotice(Notice notice) {
      proven &= !(notice instanceof Notice.Expired || notice instanceof Notice.GivenUp);
    }

    void execute(Operation operation, Conversation conversation) {
      Map<?, ?> value = required(Map.class, operation.value(), "value");
      if (proven) {
        execute(operation, value, conversation);
        return;
      }
      conversation.look(
          new Request.Prove(String.valueOf(value.get("user")), "secret"),
          _ -> {
            proven = true;
            execute(operation, value, conversation);
          });
    }

    private void execute(Operation operation, Map<?, ?> value, Conversation conversation) {
      String key = operation.key();
      if (key == null) {
        Request listen = new Request.Listen(paths.root());
        conversation.look(listen, found(value, conversation));
        return;
      }
      String path = paths.of(key);
      switch (operation.f()) {
        case ENTER -> enter(path, MOST_ATTEMPTS, value, conversation);
        case WRITE -> conversation.change(set(path), value, found(value, conversation));
        case LEAVE ->
            conversation.change(
                new Request.Delete(path, ANY_VERSION), value, found(value, conversation));
        case PRY -> pry(key, path, value, conversation);
        default -> throw new IllegalArgumentException("unknown operation on a znode: " + key);
      }
    }

    private static Request.SetData set(String path) {
      return new Request.SetData(path, Conversation.NOTHING, ANY_VERSION);
    }

    private static void enter(
        String path, int attempts, Map<?, ?> value, Conversation conversation) {
      Request own = new Request.Create(path, Conversation.NOTHING, Mode.PERSISTENT, true);
      conversation.change(
          own,
          value,
          reply -> {
            boolean noBox = reply instanceof Reply.Refused(Refusal why) && why == Refusal.NO_NODE;
            if (!noBox || attempts == 0) {
              found(value, conversation).accept(reply);
              return;
            }
            String box = path.substring(0, path.lastIndexOf('/'));
            conversation.change(
                new Request.Create(box, Conversation.NOTHING, Mode.CONTAINER),
                value,
                _ -> enter(path, attempts - 1, value, conversation));
          });
    }

    private static void pry(String key, String path, Map<?, ?> value, Conversation conversation) {
      Consumer<Reply> next = found(value, conversation);
      switch (String.valueOf(value.get("by"))) {
        case "read" -> conversation.look(new Request.GetData(path), next);
        case "set" -> conversation.change(set(path), value, next);
        case "multi" -> conversation.change(new Request.Multi(List.of(set(path))), value, next);
        default ->
            conversation.look(
                new Request.Prove(owner(key), String.valueOf(value.get("user"))),
                _ -> conversation.look(new Request.GetData(path), next));
      }
    }

    private static Consumer<Reply> found(Map<?, ?> value, Conversation conversation) {
      return reply -> {
        String found =
            switch (reply) {
              case Reply.Done _, Reply.Data _ -> "done";
              case Reply.Refused(Refusal why) when why == Refusal.NO_AUTH -> "refused";
              case Reply.Refused(Refusal why) when why == Refusal.NO_NODE -> "nothing";
              case Reply.Names _, Reply.Refused _, Reply.NotDone _, Reply.Unknown _ -> "";
            };
        if (found.isEmpty()) {
          conversation.unexpected("the request", reply);
          return;
        }
        Map<Object, Object> result = new LinkedHashMap<>(value);
        result.put("found", found);
        conversation.ok(result, null);
      };
    }
  }
}
