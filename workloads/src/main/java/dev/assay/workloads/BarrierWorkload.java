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
import dev.assay.history.fault.FaultKind;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * ZooKeeper's double barrier recipe, for groups of three clients, with one folder per round (the
 * key). Each value is a map with the {@code party} and the number of {@code parties}. There are no
 * final reads: a barrier's guarantee concerns only the order of its parties' operations.
 *
 * <ul>
 *   <li>{@code enter} creates the party's ephemeral node, and {@code leave} deletes it.
 *   <li>{@code pass} checks after a {@code sync} that all are present, and then creates the node
 *       {@value #READY} for parties that check after some have left.
 *   <li>{@code exit} checks after a {@code sync} that all have left.
 * </ul>
 *
 * <p>Nothing blocks: {@code pass} and {@code exit} fail with {@value #WAITS}, and are retried.
 */
public final class BarrierWorkload extends BuiltInWorkload {
  static final String ENTER = "enter";
  static final String PASS = "pass";
  static final String LEAVE = "leave";
  static final String EXIT = "exit";
  static final String PARTY = "party";
  static final String PARTIES = "parties";
  static final String WAITS = "waiting for other participants";
  private static final String READY = "ready";

  private static final String PARTIES_ERROR = "listing the participants returned";

  public BarrierWorkload() {
    var draft = new WorkloadDescriptor.Draft("barrier", ENTER, PASS, LEAVE, EXIT);
    draft.description =
        "Enter and leave a barrier in groups, again and again; clients wait for their group "
            + "at both steps";
    draft.suiteFaults = List.of(FaultKind.ISOLATE_CLIENTS, FaultKind.KILL_LEADER, FaultKind.PAUSE);
    draft.afterCrash =
        (seed, _, first) ->
            new BarrierGenerator(
                new Dice(seed), (int) first, Map.of(), Map.of(), ClientPauses.NONE);
    super(draft);
  }

  @Override
  public Generator main(Seed seed, int concurrency) {
    return new BarrierGenerator(new Dice(seed), 0, Map.of(), Map.of(), ClientPauses.NONE);
  }

  @Override
  void execute(Operation operation, Conversation conversation) {
    String folder = conversation.paths.of(key(operation));
    long party = number(operation, PARTY);
    switch (operation.f()) {
      case ENTER -> EphemeralWorkload.own(folder, party, conversation);
      case PASS -> {
        long parties = number(operation, PARTIES);
        conversation.sync(folder, () -> pass(folder, parties, conversation));
      }
      case LEAVE -> MembershipWorkload.quit(folder, party, conversation);
      case EXIT -> conversation.sync(folder, () -> exit(folder, conversation));
      default -> throw new IllegalArgumentException("unknown barrier operation: " + operation);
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
            // All parties were seen, whether or not creating the marker succeeds.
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
   * Takes groups of clients through rounds of a double barrier. A round ends when all its parties
   * have finished or dropped out, or after {@value #ROUND_NANOS} ns, which bounds the wait for a
   * party whose session is lost. A client with an open operation joins the next round late. {@code
   * rounds} is keyed by group, and {@code parties} by slot.
   */
  record BarrierGenerator(
      Dice dice,
      int firstRound,
      Map<Integer, Round> rounds,
      Map<Integer, Party> parties,
      ClientPauses pauses)
      implements ClientGenerator {
    static final long ROUND_NANOS = 3_000_000_000L;
    private static final int GROUP = 3;
    private static final long POLL_NANOS = 25_000_000;
    private static final long LONGEST_PAUSE_NANOS = 60_000_000;

    record Round(int number, long startNanos) {}

    /** A party's progress in a round. */
    record Party(int round, Stage stage) {}

    /** The next operation of a party, in order. */
    enum Stage {
      ENTER,
      PASS,
      LEAVE,
      EXIT,
      /** The party has finished or dropped out. */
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
      BarrierGenerator begun = new BarrierGenerator(dice, firstRound, current, parties, pauses);
      ClientPauses.Ready ready = pauses.ready(context);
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
          new BarrierGenerator(dice.next(), firstRound, current, parties, pauses));
    }

    private Operation operation(Context context, int slot) {
      long size = members(context, group(context, slot)).size();
      Map<String, Object> value = Maps.fields(PARTY, (long) slot, PARTIES, size);
      return new Operation(Notices.word(party(context, slot).stage()), key(context, slot), value);
    }

    private static int groups(Context context) {
      return Math.max(1, context.slots() / GROUP);
    }

    /** The last group takes the remaining slots. */
    private static int group(Context context, int slot) {
      return Math.min(slot / GROUP, groups(context) - 1);
    }

    private static List<Integer> members(Context context, int group) {
      IntStream slots = IntStream.range(0, context.slots());
      return slots.filter(slot -> group(context, slot) == group).boxed().toList();
    }

    /** A group's current round. */
    private Round current(Context context, int group) {
      Round round = rounds.get(group);
      if (round == null) {
        return new Round(firstRound, context.nowNanos());
      }
      boolean over =
          context.nowNanos() >= round.startNanos() + ROUND_NANOS
              || members(context, group).stream()
                  .allMatch(slot -> party(context, slot).stage() == Stage.OUT);
      return over ? new Round(round.number() + 1, context.nowNanos()) : round;
    }

    /** The progress of a slot's client in its group's round. */
    private Party party(Context context, int slot) {
      Round round = rounds.get(group(context, slot));
      int number = round == null ? firstRound : round.number();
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
          dice, firstRound, rounds, next, pauses.until(slot, context.nowNanos() + pause));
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
