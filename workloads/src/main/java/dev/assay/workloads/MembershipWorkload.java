package dev.assay.workloads;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.core.generator.Dice;
import dev.assay.core.generator.Generators;
import dev.assay.core.run.Seed;
import dev.assay.core.spi.Context;
import dev.assay.core.spi.Generator;
import dev.assay.core.spi.Operation;
import dev.assay.history.fault.FaultKind;
import dev.assay.workloads.EphemeralWorkload.EphemeralGenerator;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.random.RandomGenerator;

/**
 * Group membership by ephemeral nodes: a member stays until it quits or its session ends. The final
 * phase lists the members on every node twice: at once, and when all sessions of the main phase
 * must have expired.
 *
 * <p>{@code join} adds a numbered member to a group (the key), and {@code quit} removes it while
 * the session continues. {@code leave} and {@code die} end the session as in {@code
 * EphemeralWorkload}, and with it all its memberships. {@code members} returns a group's numbers,
 * sorted, after a {@code sync}.
 */
public final class MembershipWorkload extends BuiltInWorkload {
  static final String JOIN = "join";
  static final String QUIT = "quit";
  static final String LEAVE = EphemeralWorkload.LEAVE;
  static final String DIE = EphemeralWorkload.DIE;
  static final String MEMBERS = "members";
  static final String GONE = "the member is gone";

  public MembershipWorkload() {
    var draft = new WorkloadDescriptor.Draft("membership", JOIN, QUIT, "leave", "die", MEMBERS);
    draft.description =
        "Join groups by creating ephemeral znodes, leave the groups, and end sessions";
    draft.suiteFaults = List.of(FaultKind.PAUSE, FaultKind.ISOLATE_CLIENTS, FaultKind.KILL_LEADER);
    draft.reads = List.of(DIE, MEMBERS);
    draft.extras = List.of(EMPTYING);
    draft.afterCrash = toLatestKeys("g0", (group, number) -> new Operation(JOIN, group, number));
    super(draft);
  }

  @Override
  public Generator main(Seed seed, int concurrency) {
    return emptying(
        it -> it.f().equals(QUIT),
        new MembershipGenerator(new Dice(seed), 0, Map.of(), ClientPauses.NONE));
  }

  @Override
  public Generator finalReads(List<String> keys) {
    Generator all = Generators.eachKey(MembershipGenerator.GROUPS, MEMBERS, null);
    return Generators.eachNode(TwiceWithPause.of(all, all));
  }

  @Override
  void execute(Operation operation, Conversation conversation) {
    switch (operation.f()) {
      case JOIN ->
          EphemeralWorkload.own(group(operation, conversation), number(operation), conversation);
      case QUIT -> quit(group(operation, conversation), number(operation), conversation);
      case LEAVE -> EphemeralWorkload.end(true, conversation);
      case DIE -> EphemeralWorkload.end(false, conversation);
      case MEMBERS -> EphemeralWorkload.list(group(operation, conversation), conversation);
      default -> throw new IllegalArgumentException("unknown membership operation: " + operation);
    }
  }

  private static String group(Operation operation, Conversation conversation) {
    return conversation.paths.of(key(operation));
  }

  static void quit(String group, long number, Conversation conversation) {
    conversation.delete(EphemeralWorkload.path(group, number), "the deletion", GONE);
  }

  /**
   * Clients join a few groups, list them, quit some, and close or abandon their sessions. Every
   * third client is quiet, as in {@link EphemeralGenerator}. {@code memberships} is keyed by
   * process.
   */
  record MembershipGenerator(
      Dice dice, long nextNumber, Map<Integer, List<Membership>> memberships, ClientPauses pauses)
      implements EagerGenerator {
    static final List<String> GROUPS = List.of("g0", "g1", "g2");
    static final int MOST_MEMBERSHIPS = 3;
    private static final int LISTS = 50;
    private static final int QUITS = 15;
    private static final int ENDS = 3;

    /** A membership that a process believes it has. */
    record Membership(String group, Object number) {}

    @Override
    public Step step(Context context, int process, RandomGenerator random) {
      Operation operation = draw(memberships.getOrDefault(process, List.of()), random);
      long next = operation.f().equals(JOIN) ? nextNumber + 1 : nextNumber;
      return new Step(operation, new MembershipGenerator(dice.next(), next, memberships, pauses));
    }

    private Operation draw(List<Membership> own, RandomGenerator random) {
      String group = GROUPS.get(random.nextInt(GROUPS.size()));
      int point = random.nextInt(100);
      if (point < LISTS) {
        return new Operation(MEMBERS, group, null);
      }
      if (!own.isEmpty() && point < LISTS + 2 * ENDS) {
        return new Operation(point < LISTS + ENDS ? LEAVE : DIE, null, null);
      }
      if (own.size() == MOST_MEMBERSHIPS || (!own.isEmpty() && point < LISTS + 2 * ENDS + QUITS)) {
        Membership membership = own.get(random.nextInt(own.size()));
        return new Operation(QUIT, membership.group(), membership.number());
      }
      return new Operation(JOIN, group, nextNumber);
    }

    @Override
    public Generator after(Context context, int process, Entry entry) {
      if (entry.type() == EntryType.INVOKE) {
        return this;
      }
      List<Membership> own = after(memberships.getOrDefault(process, List.of()), entry);
      return new MembershipGenerator(
          dice,
          nextNumber,
          Maps.with(memberships, process, own.isEmpty() ? null : own),
          entry.type().completes()
              ? EphemeralGenerator.quiet(pauses, context, process, dice)
              : pauses);
    }

    /** The memberships of a process after one of its entries. */
    private static List<Membership> after(List<Membership> own, Entry entry) {
      if (EphemeralGenerator.endsSession(entry) || Notices.isOver(entry)) {
        return List.of();
      }
      String group = Objects.requireNonNullElse(entry.key(), "");
      Membership named = new Membership(group, Objects.requireNonNullElse(entry.value(), ""));
      boolean ok = entry.type() == EntryType.OK;
      List<Membership> after = new ArrayList<>(own);
      if (entry.f().equals(JOIN) && ok) {
        after.add(named);
      } else if (entry.f().equals(QUIT) && (ok || GONE.equals(entry.error()))) {
        after.remove(named);
      }
      return List.copyOf(after);
    }
  }
}
