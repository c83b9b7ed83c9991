package dev.assay.workloads;

import dev.assay.checker.history.Entry;
import dev.assay.core.generator.Dice;
import dev.assay.core.run.Seed;
import dev.assay.core.spi.Context;
import dev.assay.core.spi.Coordination.Mode;
import dev.assay.core.spi.Coordination.Request;
import dev.assay.core.spi.Generator;
import dev.assay.core.spi.Generator.Next;
import dev.assay.core.spi.Operation;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * Double barriers, for groups of three clients. There is nothing to read at the end: what a barrier
 * promises is about the order of what its parties do.
 *
 * <p>Double barriers by ZooKeeper's recipe, a folder for each round (the key). The value of every
 * operation is a map with the number of the {@code party}, and how many {@code parties} there are.
 *
 * <ul>
 *   <li>{@code enter} creates the party's node, which ends with its session.
 *   <li>{@code pass} looks, after a {@code sync}, whether all are there; who finds that leaves a
 *       node {@value #READY} for those who look when some have left already.
 *   <li>{@code leave} deletes the party's node.
 *   <li>{@code exit} looks, after a {@code sync}, whether all have left.
 * </ul>
 *
 * Nothing waits here: {@code pass} and {@code exit} fail with {@value #WAITS}, and are asked for
 * again.
 */
record BarrierWorkload(String name, NodePaths paths) implements TreeWorkload {
  static final String ENTER = "enter";
  static final String PASS = "pass";
  static final String LEAVE = "leave";
  static final String EXIT = "exit";
  static final String PARTY = "party";
  static final String PARTIES = "parties";
  static final String WAITS = "others are awaited";
  private static final String READY = "ready";

  private static final String PARTIES_ERROR = "those who are there were read as";

  @Override
  public Generator main(Seed seed, int concurrency) {
    return new BarrierGenerator(new Dice(seed), Map.of(), Map.of(), ClientPauses.NONE);
  }

  @Override
  public void carryOut(Operation operation, Conversation conversation) {
    String folder = paths.of(TreeWorkload.key(operation, "a round"));
    long party = TreeWorkload.number(operation, PARTY);
    switch (operation.f()) {
      case ENTER -> EphemeralWorkload.own(folder, party, conversation);
      case PASS -> {
        long parties = TreeWorkload.number(operation, PARTIES);
        conversation.sync(folder, () -> pass(folder, parties, conversation));
      }
      case LEAVE -> MembershipWorkload.quit(folder, party, conversation);
      case EXIT -> conversation.sync(folder, () -> exit(folder, conversation));
      default -> throw new IllegalArgumentException("a barrier cannot do " + operation);
    }
  }

  private static long present(List<String> names) {
    return names.stream().filter(name -> !name.equals(READY)).count();
  }

  private static void pass(String folder, long parties, Conversation conversation) {
    conversation.names(
        folder,
        PARTIES_ERROR,
        names -> {
          if (names.contains(READY)) {
            conversation.ok(null, null);
          } else if (present(names) >= parties) {
            // All were seen, whatever becomes of the word to the others.
            conversation.ask(
                new Request.Create(folder + "/" + READY, Conversation.NOTHING, Mode.PERSISTENT),
                _ -> conversation.ok(null, null));
          } else {
            conversation.fail(WAITS);
          }
        });
  }

  private static void exit(String folder, Conversation conversation) {
    Runnable left = () -> conversation.ok(null, null);
    Runnable waits = () -> conversation.fail(WAITS);
    conversation.names(
        folder, PARTIES_ERROR, names -> (present(names) == 0 ? left : waits).run(), left);
  }

  /**
   * Groups of clients go through rounds of a double barrier. A round is over when all its parties
   * are through, or out of it, and at the latest {@value #ROUND_NANOS} ns after its beginning: a
   * party whose session is lost is not waited for longer. Who still has an operation open then
   * comes later to the next round.
   *
   * @param rounds by group
   * @param parties by slot
   * @param rests until when who waits before it goes on
   */
  record BarrierGenerator(
      Dice dice, Map<Integer, Round> rounds, Map<Integer, Party> parties, ClientPauses rests)
      implements OfClients {
    static final long ROUND_NANOS = 3_000_000_000L;
    private static final int GROUP = 3;
    private static final long POLL_NANOS = 25_000_000;
    private static final long LONGEST_PAUSE_NANOS = 60_000_000;

    record Round(int number, long startNanos) {}

    /** How far a party is in a round. */
    record Party(int round, Stage stage) {}

    /** The next operation of a party, in order. */
    enum Stage {
      ENTER,
      PASS,
      LEAVE,
      EXIT,
      /** It is through, or it was lost. */
      OUT;

      Stage next() {
        return switch (this) {
          case ENTER -> PASS;
          case PASS -> LEAVE;
          case LEAVE -> EXIT;
          case EXIT, OUT -> OUT;
        };
      }
    }

    @Override
    public Next next(Context context) {
      Map<Integer, Round> current = Map.of();
      long earliest = Long.MAX_VALUE;
      for (int group = 0; group < groups(context); group++) {
        Round round = current(context, group);
        current = Maps.with(current, group, round);
        earliest = Math.min(earliest, round.startNanos() + ROUND_NANOS);
      }
      BarrierGenerator begun = new BarrierGenerator(dice, current, parties, rests);
      ClientPauses.Ready ready = rests.ready(context);
      List<Integer> choices =
          ready.processes().stream()
              .filter(
                  process -> begun.party(context, process % context.slots()).stage() != Stage.OUT)
              .toList();
      if (choices.isEmpty()) {
        return new Next.Pending(Math.min(earliest, ready.nextNanos()), begun);
      }
      RandomGenerator random = dice.random();
      int process = choices.get(random.nextInt(choices.size()));
      return new Next.Emit(
          begun.operation(context, process % context.slots()),
          process,
          context.nowNanos(),
          new BarrierGenerator(dice.next(), current, parties, rests));
    }

    private Operation operation(Context context, int slot) {
      long size = members(context, group(context, slot)).size();
      Map<String, Object> value = Maps.fields(PARTY, (long) slot, PARTIES, size);
      return new Operation(Notices.word(party(context, slot).stage()), key(context, slot), value);
    }

    private static int groups(Context context) {
      return Math.max(1, context.slots() / GROUP);
    }

    /** The last group takes those that are left over. */
    private static int group(Context context, int slot) {
      return Math.min(slot / GROUP, groups(context) - 1);
    }

    private static List<Integer> members(Context context, int group) {
      IntStream slots = IntStream.range(0, context.slots());
      return slots.filter(slot -> group(context, slot) == group).boxed().toList();
    }

    /** The round that a group is in now. */
    private Round current(Context context, int group) {
      Round round = rounds.get(group);
      if (round == null) {
        return new Round(0, context.nowNanos());
      }
      boolean over =
          context.nowNanos() >= round.startNanos() + ROUND_NANOS
              || members(context, group).stream()
                  .allMatch(slot -> party(context, slot).stage() == Stage.OUT);
      return over ? new Round(round.number() + 1, context.nowNanos()) : round;
    }

    /** How far a slot's client is in the round of its group. */
    private Party party(Context context, int slot) {
      Round round = rounds.get(group(context, slot));
      int number = round == null ? 0 : round.number();
      Party party = parties.get(slot);
      return party == null || party.round() != number ? new Party(number, Stage.ENTER) : party;
    }

    private String key(Context context, int slot) {
      return "b" + group(context, slot) + "-" + party(context, slot).round();
    }

    @Override
    public Generator after(Context context, int process, Entry entry) {
      int slot = process % context.slots();
      Party party = party(context, slot);
      boolean expired = Notices.isOver(entry) && party.stage() != Stage.ENTER;
      boolean own = entry.type().completes() && key(context, slot).equals(entry.key());
      if (!expired && !own) {
        return this;
      }
      Stage stage = expired ? Stage.OUT : after(party.stage(), entry);
      Map<Integer, Party> next = Maps.with(parties, slot, new Party(party.round(), stage));
      long pause =
          WAITS.equals(entry.error()) ? POLL_NANOS : dice.random().nextLong(LONGEST_PAUSE_NANOS);
      return new BarrierGenerator(
          dice, rounds, next, rests.until(slot, context.nowNanos() + pause));
    }

    private static Stage after(Stage stage, Entry entry) {
      return switch (entry.type()) {
        case OK -> stage.next();
        case FAIL -> MembershipWorkload.GONE.equals(entry.error()) ? Stage.OUT : stage;
        case INFO -> Stage.OUT;
        case INVOKE, EVENT -> stage;
      };
    }
  }
}
