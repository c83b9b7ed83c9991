package dev.assay.workloads;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.checker.lease.Habit;
import dev.assay.checker.lease.LockStates;
import dev.assay.core.generator.Dice;
import dev.assay.core.plan.Amid;
import dev.assay.core.run.Seed;
import dev.assay.core.spi.Context;
import dev.assay.core.spi.Generator;
import dev.assay.core.spi.Operation;
import dev.assay.history.fault.FaultKind;
import dev.assay.history.fault.NemesisEntry;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Service discovery. Each client is a member of one group, and polls the group's list.
 *
 * <ul>
 *   <li>Every second client stays a member for as long as it can. The others come and go, but go
 *       only while all lists are right, because a later change would repair a list that has missed
 *       one.
 *   <li>A client withdraws after it has lost its lease, and after an announcement with an unknown
 *       outcome. It then announces itself again. So does a killed client's successor. Half of them
 *       keep the id, which meets the remains of the old registration.
 *   <li>In the final phase, all clients become members until all lists are right. Then all withdraw
 *       until all lists are empty.
 * </ul>
 */
public final class DiscoveryWorkload extends BuiltInWorkload {
  private static final String GROUP = "g0";
  private static final String ANNOUNCE = "announce";
  private static final String ALIVE = "alive";
  private static final String WITHDRAW = "withdraw";
  private static final String DISCOVER = "discover";

  public DiscoveryWorkload() {
    var draft = new WorkloadDescriptor.Draft("discovery", ANNOUNCE, ALIVE, WITHDRAW, DISCOVER);
    draft.description = "Announce members that end with their lease, and list them; needs a lease";
    draft.calls = Calls.VIEWS;
    draft.needs = draft.operations;
    draft.extras = leasesWith(Habit.SHARING, Habit.POOL);
    draft.reads = List.of(ALIVE, DISCOVER);
    draft.suiteFaults = List.of(FaultKind.PAUSE, FaultKind.ISOLATE_CLIENTS, FaultKind.KILL_LEADER);
    super(draft);
  }

  @Override
  public Generator main(Seed seed, int concurrency) {
    return new Members(new Dice(seed), pace(), Map.of(), new Stage(Goal.CHURN, 0));
  }

  private enum Goal {
    CHURN,
    ALL_IN,
    ALL_OUT
  }

  /** {@code sinceNanos} is its beginning, or the latest announcement. */
  private record Stage(Goal goal, long sinceNanos) {}

  private enum Phase {
    OUT,
    IN,
    LEAVING
  }

  /**
   * One client.
   *
   * @param id its number in the group, which is its slot modulo the number of slots
   * @param untilNanos when it may next announce itself or withdraw
   * @param lists whether its next operation is a list
   * @param seen its latest list, sorted; null before the first
   */
  private record Member(
      Phase phase, long id, long dueNanos, long untilNanos, boolean lists, @Nullable List<?> seen) {
    Member in(Phase next, long nextId, long until) {
      return new Member(next, nextId, dueNanos, until, lists, seen);
    }

    Member due(long nanos, boolean listsNext, @Nullable List<?> latest) {
      return new Member(phase, id, nanos, untilNanos, listsNext, latest);
    }
  }

  /** {@code members} is keyed by slot. */
  private record Members(Dice dice, Pace pace, Map<Integer, Member> members, Stage stage)
      implements Generator {
    /** An old session's registration may keep a member listed for about a lease. */
    private static final double FINAL_LEASES = 2.5;

    private Member member(int slot) {
      return members.getOrDefault(slot, new Member(Phase.OUT, slot, 0, 0, false, null));
    }

    private boolean allIn(Phase phase, Context context) {
      return IntStream.range(0, context.slots()).allMatch(it -> member(it).phase == phase);
    }

    /** Whether the lists are right. A client without one counts only in the final phase. */
    private boolean listsAreRight(Context context) {
      List<Long> ids =
          members.values().stream()
              .filter(it -> it.phase == Phase.IN)
              .map(Member::id)
              .sorted()
              .toList();
      return IntStream.range(0, context.slots())
          .mapToObj(this::member)
          .allMatch(it -> it.seen == null ? stage.goal == Goal.CHURN : it.seen.equals(ids));
    }

    @Override
    public Next next(Context context) {
      long now = context.nowNanos();
      long retry =
          stage.goal == Goal.CHURN ? Long.MAX_VALUE : stage.sinceNanos + pace.mostPollingNanos();
      if (now >= retry
          || (stage.goal == Goal.ALL_OUT && allIn(Phase.OUT, context) && listsAreRight(context))) {
        return new Next.Exhausted();
      }
      for (int process : context.free()) {
        int slot = process % context.slots();
        if (member(slot).dueNanos <= now) {
          return emit(process, slot, context);
        }
        retry = Math.min(retry, member(slot).dueNanos);
      }
      return new Next.Pending(retry, this);
    }

    private Next emit(int process, int slot, Context context) {
      long now = context.nowNanos();
      Member member = member(slot);
      boolean churns =
          Slots.role(context, slot, 2) == 0 && stage.goal == Goal.CHURN && now >= member.untilNanos;
      if (member.phase == Phase.IN
          && !member.lists
          && (stage.goal == Goal.ALL_OUT || (churns && listsAreRight(context)))) {
        member = member.in(Phase.LEAVING, member.id, now);
      }
      String f =
          switch (member.phase) {
            case OUT ->
                stage.goal != Goal.ALL_OUT && now >= member.untilNanos ? ANNOUNCE : DISCOVER;
            case IN -> ALIVE;
            case LEAVING -> WITHDRAW;
          };
      Operation operation =
          member.lists || f.equals(DISCOVER)
              ? new Operation(DISCOVER, GROUP, null)
              : new Operation(f, GROUP, member.id);
      return new Next.Emit(operation, process, now, with(slot, member, stage));
    }

    private Members with(int slot, Member member, Stage next) {
      return new Members(dice.next(), pace, Maps.with(members, slot, member), next);
    }

    @Override
    public Generator update(Context context, Entry entry) {
      long now = context.nowNanos();
      int ended = LockStates.endedClient(entry);
      if (ended >= 0) {
        return with(ended, out(member(ended), context).due(now, false, null), stage);
      }
      if (entry.f().equals(Events.PHASE)) {
        return new Members(dice.next(), pace, members, new Stage(Goal.ALL_IN, now));
      }
      if (Amid.needsHolder(entry)) {
        return staying(NemesisEntry.of(entry) == NemesisEntry.INJECTING ? Long.MAX_VALUE : now);
      }
      if (!(entry.actor() instanceof Actor.Client(int process, _)) || !entry.type().completes()) {
        return this;
      }
      int slot = process % context.slots();
      boolean joined = entry.f().equals(ANNOUNCE) && entry.type() == EntryType.OK;
      Members next =
          with(
              slot,
              after(member(slot), entry, context),
              joined ? new Stage(stage.goal, now) : stage);
      return next.hasGathered(context)
          ? new Members(next.dice, pace, next.members, new Stage(Goal.ALL_OUT, now))
          : next;
    }

    /** No member leaves under a fault that is aimed at one. */
    private Members staying(long untilNanos) {
      Map<Integer, Member> all = new TreeMap<>(members);
      all.replaceAll((_, it) -> it.phase == Phase.IN ? it.in(Phase.IN, it.id, untilNanos) : it);
      return new Members(dice.next(), pace, all, stage);
    }

    private boolean hasGathered(Context context) {
      return stage.goal == Goal.ALL_IN
          && context.nowNanos() - stage.sinceNanos > FINAL_LEASES * pace.leaseNanos()
          && allIn(Phase.IN, context)
          && listsAreRight(context);
    }

    private Member out(Member member, Context context) {
      RandomGenerator random = dice.next().random();
      long id = member.id + (random.nextBoolean() ? 0 : context.slots());
      long rest = random.nextBoolean() ? 0 : pace.leases(random, 0, 0.5);
      return member.in(Phase.OUT, id, context.nowNanos() + rest);
    }

    private Member after(Member before, Entry entry, Context context) {
      RandomGenerator random = dice.random();
      long now = context.nowNanos();
      boolean ok = entry.type() == EntryType.OK;
      if (entry.f().equals(DISCOVER)) {
        List<?> seen = ok && entry.value() instanceof List<?> ids ? ids : before.seen;
        return before.due(now + pace.poll(random), false, seen);
      }
      Member member = before.due(now + pace.poll(random), true, before.seen);
      Member leaving = member.in(Phase.LEAVING, member.id, now).due(now, false, member.seen);
      return switch (entry.f()) {
        case ANNOUNCE ->
            ok
                ? member.in(Phase.IN, member.id, now + pace.leases(random, 0, 3))
                : entry.type() == EntryType.INFO ? leaving : member;
        case ALIVE -> "expired".equals(entry.error()) ? leaving : member;
        default -> {
          Member gone = out(member, context);
          yield ok || Boolean.TRUE.equals(entry.answered())
              ? gone.due(gone.untilNanos, false, gone.seen)
              : member;
        }
      };
    }
  }
}
