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
 * Nodes that belong to sessions: they are there as long as their session lives, and gone when it
 * has ended. At the end every node lists what is left, at once, and again when all sessions of the
 * main phase must be over.
 *
 * <p>Nodes that end with their session. {@code own} creates one, named by a number; {@code touch}
 * is a sign of life that is answered; {@code leave} ends the session, and is done when the server
 * says so; {@code die} falls silent, and names the session that was left; {@code move} takes the
 * session to another node; {@code list} answers with all numbers, in order, after a {@code sync}.
 */
record EphemeralWorkload(String name, NodePaths paths) implements TreeWorkload {
  static final String OWN = "own";
  static final String TOUCH = "touch";
  static final String LEAVE = "leave";
  static final String DIE = "die";
  static final String LIST = "list";
  static final String MOVE = "move";
  private static final String PREFIX = "o";

  @Override
  public Generator main(Seed seed, int concurrency) {
    return new EphemeralGenerator(new Dice(seed), 0, Map.of(), ClientPauses.NONE);
  }

  @Override
  public Generator finalReads(List<String> keys) {
    Generator untilOk = TreeWorkload.untilOk(new Operation(LIST, null, null));
    return Generators.eachNode(TwiceWithPause.of(untilOk, untilOk));
  }

  private String folder() {
    return paths.of("owned");
  }

  @Override
  public void carryOut(Operation operation, Conversation conversation) {
    switch (operation.f()) {
      case OWN -> {
        long number = TreeWorkload.value(operation, "what is owned is named by a number");
        own(folder(), number, conversation);
      }
      case TOUCH -> touch(conversation);
      case LEAVE -> end(true, conversation);
      case DIE -> end(false, conversation);
      case MOVE -> move(String.valueOf(operation.value()), conversation);
      case LIST -> list(folder(), conversation);
      default -> throw new IllegalArgumentException("an owner cannot do " + operation);
    }
  }

  /** Creates an ephemeral node in a folder, which comes into being with its first one. */
  static void own(String folder, long number, Conversation conversation) {
    conversation.create(
        path(folder, number), Conversation.NOTHING, Coordination.Mode.EPHEMERAL, "the creation");
  }

  static String path(String folder, long number) {
    return folder + "/" + PREFIX + number;
  }

  private void touch(Conversation conversation) {
    conversation.look(
        new Request.Exists(folder()),
        reply -> {
          switch (reply) {
            case Reply.Done _, Reply.Refused _ -> conversation.ok(null, null);
            case Reply.Data _, Reply.Names _, Reply.NotDone _, Reply.Unknown _ ->
                conversation.unexpected("the sign of life", reply);
          }
        });
  }

  /** Asked for as a read is: whatever becomes of it, nothing is changed. */
  private static void move(String node, Conversation conversation) {
    conversation.look(
        new Request.Move(node),
        Conversation.expect(
            Reply.Done.class,
            _ -> conversation.ok(null, null),
            Map.of(),
            reply -> conversation.unexpected("the move", reply)));
  }

  /** Ends the session, with a good-bye or without. */
  static void end(boolean clean, Conversation conversation) {
    String session = conversation.session();
    conversation.change(
        new Request.End(clean),
        "the end",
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
        () -> conversation.look(list, "the list of names", Reply.Names.class, found, absent));
  }

  private static List<Object> numbers(List<String> names) {
    Stream<String> digits = names.stream().map(name -> name.substring(PREFIX.length()));
    return digits.map(NumberText::shown).sorted(NumberText.ORDER).toList();
  }

  /**
   * Clients own a few nodes each, show signs of life, look who is there, move to another server now
   * and then, and end their sessions, with or without a good-bye. Every third client is quiet: it
   * pauses for up to {@value #LONGEST_PAUSE_NANOS} ns between two operations, so that nothing but
   * the client library keeps its session alive.
   *
   * @param nextNumber the name of the next node
   * @param owned how many nodes each process owns
   * @param rests until when who pauses
   */
  record EphemeralGenerator(
      Dice dice, long nextNumber, Map<Integer, Integer> owned, ClientPauses rests)
      implements Eager {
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
      return new Step(operation, new EphemeralGenerator(dice.next(), next, owned, rests));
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
      return new EphemeralGenerator(dice, nextNumber, owns, quiet(rests, context, process, dice));
    }

    /** Whether a completion means that the process gave up its session. */
    static boolean endsSession(Entry entry) {
      boolean ends = entry.f().equals(LEAVE) || entry.f().equals(DIE);
      return entry.type() == EntryType.INFO || (ends && entry.type() == EntryType.OK);
    }

    /** The pauses after a completion: a quiet client starts a new one. */
    static ClientPauses quiet(ClientPauses rests, Context context, int process, Dice dice) {
      int slot = process % context.slots();
      return slot % QUIET == QUIET - 1
          ? rests.until(slot, context.nowNanos() + dice.random().nextLong(LONGEST_PAUSE_NANOS))
          : rests;
    }
  }
}
