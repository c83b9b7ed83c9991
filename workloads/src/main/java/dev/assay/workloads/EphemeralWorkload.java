package dev.assay.workloads;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.core.generator.Dice;
import dev.assay.core.generator.Generators;
import dev.assay.core.run.Seed;
import dev.assay.core.spi.Context;
import dev.assay.core.spi.Coordination;
import dev.assay.core.spi.Coordination.Reply;
import dev.assay.core.spi.Coordination.Request;
import dev.assay.core.spi.Generator;
import dev.assay.core.spi.Operation;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Tests that ephemeral nodes exist exactly as long as their session. The final phase lists them on
 * every node twice: at once, and when all sessions of the main phase must have expired.
 *
 * <p>{@code own} creates a node named by a number; {@code touch} is an answered heartbeat; {@code
 * leave} closes the session, and succeeds when the server confirms it; {@code die} abandons the
 * session and returns its id; {@code move} resumes the session on another server; {@code list}
 * returns all numbers, sorted, after a {@code sync}.
 */
public final class EphemeralWorkload extends BuiltInWorkload {
  static final String OWN = "own";
  static final String TOUCH = "touch";
  static final String LEAVE = "leave";
  static final String DIE = "die";
  static final String LIST = "list";
  static final String MOVE = "move";
  private static final String PREFIX = "o";

  public EphemeralWorkload() {
    var draft = new WorkloadDescriptor.Draft("ephemeral", OWN, TOUCH, LEAVE, DIE, MOVE, LIST);
    draft.description = "Create ephemeral znodes, and end the sessions that own them";
    draft.reads = List.of(TOUCH, DIE, MOVE, LIST);
    draft.afterCrash = toLatestKeys("", (_, number) -> new Operation(OWN, null, number));
    draft.priority = 1;
    super(draft);
  }

  @Override
  public Generator main(Seed seed, int concurrency) {
    return new EphemeralGenerator(new Dice(seed), 0, Map.of(), ClientPauses.NONE);
  }

  @Override
  public Generator finalReads(List<String> keys) {
    Generator untilOk = Generators.untilOk(new Operation(LIST, null, null));
    return Generators.eachNode(TwiceWithPause.of(untilOk, untilOk));
  }

  private static String folder(Conversation conversation) {
    return conversation.paths.of("owned");
  }

  @Override
  void execute(Operation operation, Conversation conversation) {
    switch (operation.f()) {
      case OWN -> own(folder(conversation), number(operation), conversation);
      case TOUCH -> touch(conversation);
      case LEAVE -> end(true, conversation);
      case DIE -> end(false, conversation);
      case MOVE -> move(String.valueOf(operation.value()), conversation);
      case LIST -> list(folder(conversation), conversation);
      default -> throw new IllegalArgumentException("unknown ephemeral operation: " + operation);
    }
  }

  /** Creates an ephemeral node, and its folder if necessary. */
  static void own(String folder, long number, Conversation conversation) {
    conversation.create(
        path(folder, number), Conversation.NOTHING, Coordination.Mode.EPHEMERAL, "the creation");
  }

  static String path(String folder, long number) {
    return folder + "/" + PREFIX + number;
  }

  private void touch(Conversation conversation) {
    conversation.look(
        new Request.Exists(folder(conversation)),
        reply -> {
          switch (reply) {
            case Reply.Done _, Reply.Refused _ -> conversation.ok(null, null);
            case Reply.Data _, Reply.Names _, Reply.NotDone _, Reply.Unknown _ ->
                conversation.unexpected("the keep-alive", reply);
          }
        });
  }

  /** Treated as a read, since a move changes no data whatever its outcome. */
  private static void move(String node, Conversation conversation) {
    conversation.look(
        new Request.Move(node),
        Conversation.expect(
            Reply.Done.class,
            _ -> conversation.ok(null, null),
            Map.of(),
            reply -> conversation.unexpected("the move", reply)));
  }

  /** Closes the session, or abandons it unless {@code clean}. */
  static void end(boolean clean, Conversation conversation) {
    String session = conversation.session();
    conversation.change(
        new Request.End(clean),
        "closing the session",
        _ -> conversation.ok(clean ? null : session, null),
        Map.of());
  }

  /** The numbers of the nodes in a folder, in order, after a {@code sync}. */
  static void list(String folder, Conversation conversation) {
    Consumer<Reply.Names> found = reply -> conversation.ok(numbers(reply.names()), null);
    Runnable absent = () -> conversation.ok(List.of(), null);
    Request list = new Request.GetChildren(folder);
    conversation.sync(
        folder,
        () -> conversation.look(list, "listing the children", Reply.Names.class, found, absent));
  }

  private static List<Object> numbers(List<String> names) {
    Stream<String> digits = names.stream().map(name -> name.substring(PREFIX.length()));
    return digits.map(NumberText::shown).sorted(NumberText.ORDER).toList();
  }

  /**
   * Clients own a few nodes each, send heartbeats, list nodes, occasionally move to another server,
   * and close or abandon their sessions. Every third client is quiet: it pauses for up to {@value
   * #LONGEST_PAUSE_NANOS} ns between operations, so that only the client library keeps its session
   * alive. {@code owned} counts the nodes of each process.
   */
  record EphemeralGenerator(
      Dice dice, long nextNumber, Map<Integer, Integer> owned, ClientPauses pauses)
      implements EagerGenerator {
    static final int MOST_OWNED = 3;
    static final long LONGEST_PAUSE_NANOS = 4_000_000_000L;
    private static final int QUIET = 3;
    private static final int TOUCHES = 50;
    private static final int MOVES = 5;
    private static final int LISTS = 25;
    private static final int ENDS = 3;

    @Override
    public Step step(Context context, int process, RandomGenerator random) {
      Operation operation = draw(owned.getOrDefault(process, 0), context.nodes(), random);
      long next = operation.f().equals(OWN) ? nextNumber + 1 : nextNumber;
      return new Step(operation, new EphemeralGenerator(dice.next(), next, owned, pauses));
    }

    private Operation draw(int owns, List<String> nodes, RandomGenerator random) {
      int point = random.nextInt(100) - MOVES;
      if (point < 0) {
        return new Operation(MOVE, null, nodes.get(random.nextInt(nodes.size())));
      }
      if (point < TOUCHES + LISTS) {
        return new Operation(point < TOUCHES ? TOUCH : LIST, null, null);
      }
      if (owns > 0 && point < TOUCHES + LISTS + 2 * ENDS) {
        return new Operation(point < TOUCHES + LISTS + ENDS ? LEAVE : DIE, null, null);
      }
      return owns < MOST_OWNED
          ? new Operation(OWN, null, nextNumber)
          : new Operation(TOUCH, null, null);
    }

    @Override
    public Generator after(Context context, int process, Entry entry) {
      if (!entry.type().completes()) {
        return this;
      }
      Map<Integer, Integer> owns = owned;
      if (endsSession(entry)) {
        owns = Maps.with(owned, process, null);
      } else if (entry.type() == EntryType.OK && entry.f().equals(OWN)) {
        owns = Maps.with(owned, process, owned.getOrDefault(process, 0) + 1);
      }
      return new EphemeralGenerator(dice, nextNumber, owns, quiet(pauses, context, process, dice));
    }

    /** Whether a completion means that the process gave up its session. */
    static boolean endsSession(Entry entry) {
      boolean ends = entry.f().equals(LEAVE) || entry.f().equals(DIE);
      return entry.type() == EntryType.INFO || (ends && entry.type() == EntryType.OK);
    }

    /** The pauses after a completion: a quiet client starts a new one. */
    static ClientPauses quiet(ClientPauses pauses, Context context, int process, Dice dice) {
      int slot = process % context.slots();
      return Slots.role(context, slot, QUIET) == QUIET - 1
          ? pauses.until(slot, context.nowNanos() + dice.random().nextLong(LONGEST_PAUSE_NANOS))
          : pauses;
    }
  }
}
