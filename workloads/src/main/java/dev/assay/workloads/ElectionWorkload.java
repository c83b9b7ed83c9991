package dev.assay.workloads;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.checker.lease.Habit;
import dev.assay.core.generator.Dice;
import dev.assay.core.run.Seed;
import dev.assay.core.runner.WorkloadTracker;
import dev.assay.core.spi.Context;
import dev.assay.core.spi.Coordination.Mode;
import dev.assay.core.spi.Coordination.Refusal;
import dev.assay.core.spi.Coordination.Reply;
import dev.assay.core.spi.Coordination.Request;
import dev.assay.core.spi.Generator;
import dev.assay.core.spi.Operation;
import dev.assay.history.fault.FaultKind;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * ZooKeeper's leader election recipe, with one election per four clients and a resource that its
 * leader writes. Candidates are ephemeral sequential children named {@code c<candidate>-<number>};
 * the lowest number leads, and is the leader's epoch. There are no final reads: the guarantee
 * concerns only the periods of leadership.
 *
 * <ul>
 *   <li>{@code campaign} creates the node of a {@code candidate}, and returns its {@code epoch}.
 *   <li>{@code lead} lists the candidates after a {@code sync}. It returns the {@code epoch} if the
 *       {@code candidate} is first; otherwise it fails with {@value #WAITS}, or with {@value #GONE}
 *       if its node no longer exists.
 *   <li>{@code alive} writes an {@code item} under an {@code epoch}: see {@link FencedResource}.
 *   <li>{@code resign} deletes the node of a {@code candidate} and {@code epoch}. Names are unique,
 *       so it never deletes another candidate's node, whichever session sends it.
 * </ul>
 */
public final class ElectionWorkload extends BuiltInWorkload {
  static final String CAMPAIGN = "campaign";
  static final String LEAD = "lead";
  static final String ALIVE = "alive";
  static final String RESIGN = "resign";
  static final String CANDIDATE = "candidate";
  static final String EPOCH = "epoch";
  static final String ITEM = "item";
  static final String WAITS = "another candidate is first";
  static final String GONE = "the candidate is gone";

  public ElectionWorkload() {
    var draft = new WorkloadDescriptor.Draft("election", CAMPAIGN, LEAD, ALIVE, RESIGN);
    draft.clientsPerLock = 4;
    draft.description =
        "Elect leaders with ephemeral sequential znodes; each leader tags its writes with its"
            + " epoch (term)";
    draft.calls = Calls.LOCKS;
    draft.extras = leasesWith(Habit.SHARING, Habit.POOL, Habit.QUIET, Habit.RACES);
    draft.afterCrash =
        (seed, _, first) ->
            new ElectionGenerator(new Dice(seed), 1, first, Map.of(), ClientPauses.NONE);
    draft.needs = List.of("campaign", "lead", "alive", "fence", "resign");
    draft.optional = List.of("fence");
    draft.suiteFaults =
        List.of(
            FaultKind.PAUSE_LEADER,
            FaultKind.ISOLATE_CLIENTS,
            FaultKind.PARTITION_ONE,
            FaultKind.CLOCK_JUMP);
    super(draft);
  }

  @Override
  public WorkloadTracker tracker() {
    return new SecondHolderSeen(ALIVE, EPOCH);
  }

  @Override
  public Generator main(Seed seed, int concurrency) {
    int elections = locks(concurrency);
    return holdsLeases()
        ? leases(seed, LeaseGenerator.Use.ELECTION, concurrency, elections, 1)
        : new ElectionGenerator(new Dice(seed), elections, 0, Map.of(), ClientPauses.NONE);
  }

  private record Standing(String candidate, long epoch) {
    static Optional<Standing> of(String name) {
      int dash = name.lastIndexOf('-');
      String number = name.substring(dash + 1);
      return dash > 0 && number.matches("\\d{1,18}")
          ? Optional.of(new Standing(name.substring(0, dash), Long.parseLong(number)))
          : Optional.empty();
    }
  }

  @Override
  void execute(Operation operation, Conversation conversation) {
    String key = key(operation);
    String folder = conversation.paths.of(key);
    switch (operation.f()) {
      case CAMPAIGN -> {
        long candidate = number(operation, CANDIDATE);
        String path = folder + "/" + name(candidate);
        Consumer<Reply.Done> done = reply -> stands(candidate, reply, conversation);
        conversation.create(
            path, NumberText.of(candidate), Mode.EPHEMERAL_SEQUENTIAL, "the candidacy", done);
      }
      case LEAD ->
          conversation.sync(folder, () -> lead(folder, number(operation, CANDIDATE), conversation));
      case ALIVE -> {
        long epoch = number(operation, EPOCH);
        long item = number(operation, ITEM);
        new FencedResource(conversation.paths.of(key + "-resource"))
            .write(epoch, item, conversation);
      }
      case RESIGN -> {
        long epoch = number(operation, EPOCH);
        String name =
            name(number(operation, CANDIDATE)) + String.format(Locale.ROOT, "%010d", epoch);
        Runnable gone =
            holdsLeases() ? () -> conversation.leave(GONE) : () -> conversation.fail(GONE);
        conversation.change(
            new Request.Delete(folder + "/" + name, ANY_VERSION),
            "the resignation",
            Map.of(Refusal.NO_NODE, gone));
      }
      default -> throw new IllegalArgumentException("unknown election operation: " + operation);
    }
  }

  private static String name(long candidate) {
    return "c" + candidate + "-";
  }

  private static void stands(long candidate, Reply.Done done, Conversation conversation) {
    @Nullable String path = done.path();
    Optional<Standing> standing =
        path == null ? Optional.empty() : Standing.of(path.substring(path.lastIndexOf('/') + 1));
    if (standing.isPresent()) {
      conversation.ok(
          Maps.fields(CANDIDATE, candidate, EPOCH, standing.get().epoch()), done.zxid());
    } else {
      conversation.unknown("the candidate's node was created as " + path);
    }
  }

  private static void lead(String folder, long candidate, Conversation conversation) {
    Consumer<List<String>> found = names -> first(names, candidate, conversation);
    conversation.names(folder, "listing candidates returned", found, () -> conversation.fail(GONE));
  }

  private static void first(List<String> names, long candidate, Conversation conversation) {
    List<Standing> standings =
        names.stream()
            .flatMap(name -> Standing.of(name).stream())
            .sorted(Comparator.comparingLong(Standing::epoch))
            .toList();
    String own = "c" + candidate;
    if (standings.stream().noneMatch(each -> each.candidate().equals(own))) {
      conversation.fail(GONE);
    } else if (standings.getFirst().candidate().equals(own)) {
      conversation.ok(Maps.fields(CANDIDATE, candidate, EPOCH, standings.getFirst().epoch()), null);
    } else {
      conversation.fail(WAITS);
    }
  }

  /**
   * Clients campaign, poll for leadership, lead for a while and resign; some give up before they
   * lead. A client acts only on its own knowledge: it considers itself a candidate or leader until
   * it learns that its session has ended, its node is gone, or its write was fenced.
   *
   * @param nextItem the next unique number for a candidate or a published item
   * @param candidates by slot
   * @param pauses the pauses between polls
   */
  record ElectionGenerator(
      Dice dice,
      int elections,
      long nextItem,
      Map<Integer, Candidate> candidates,
      ClientPauses pauses)
      implements EagerGenerator {
    private static final double RESIGNS = 0.15;
    private static final double GIVES_UP = 0.02;
    private static final long PAUSE_NANOS = 30_000_000;

    /** A registered candidate, with the session in which it campaigned. */
    record Candidate(
        int process, String session, String election, long number, long epoch, boolean leads) {
      Candidate leading(long in) {
        return new Candidate(process, session, election, number, in, true);
      }
    }

    @Override
    public Step step(Context context, int process, RandomGenerator random) {
      Candidate candidate = candidates.get(process % context.slots());
      Operation operation =
          candidate == null || candidate.process() != process
              ? new Operation(
                  CAMPAIGN, "e" + random.nextInt(elections), Map.of(CANDIDATE, nextItem))
              : standing(candidate, random);
      return new Step(
          operation,
          new ElectionGenerator(dice.next(), elections, nextItem + 1, candidates, pauses));
    }

    private Operation standing(Candidate candidate, RandomGenerator random) {
      Map<String, Object> value = Maps.fields(CANDIDATE, candidate.number());
      if (random.nextDouble() < (candidate.leads() ? RESIGNS : GIVES_UP)) {
        value.put(EPOCH, candidate.epoch());
        return new Operation(RESIGN, candidate.election(), value);
      }
      if (!candidate.leads()) {
        return new Operation(LEAD, candidate.election(), value);
      }
      value.put(EPOCH, candidate.epoch());
      value.put(ITEM, nextItem);
      return new Operation(ALIVE, candidate.election(), value);
    }

    @Override
    public Generator after(Context context, int process, Entry entry) {
      if (entry.type() == EntryType.INVOKE) {
        return this;
      }
      int slot = process % context.slots();
      Candidate now = after(candidates.get(slot), process, entry);
      Map<Integer, Candidate> next = Maps.with(candidates, slot, now);
      ClientPauses later =
          WAITS.equals(entry.error()) || LockWorkload.HELD.equals(entry.error())
              ? pauses.until(slot, context.nowNanos() + PAUSE_NANOS)
              : pauses;
      return new ElectionGenerator(dice, elections, nextItem, next, later);
    }

    /** A client's view of its candidacy after an entry; null if it is not a candidate. */
    private static @Nullable Candidate after(
        @Nullable Candidate candidate, int process, Entry entry) {
      boolean ok = entry.type() == EntryType.OK;
      if (ok && entry.f().equals(CAMPAIGN)) {
        return stands(process, entry);
      }
      if (candidate == null || lost(candidate, process, entry)) {
        return null;
      }
      return ok && entry.f().equals(LEAD) ? candidate.leading(epoch(entry)) : candidate;
    }

    /** Some servers report a candidate's epoch only once it leads. */
    private static long epoch(Entry entry) {
      return Events.fields(entry).get(EPOCH) instanceof Long epoch ? epoch : -1;
    }

    private static @Nullable Candidate stands(int process, Entry entry) {
      String session = entry.session();
      String election = entry.key();
      return session != null
              && election != null
              && Events.fields(entry).get(CANDIDATE) instanceof Long number
          ? new Candidate(process, session, election, number, epoch(entry), false)
          : null;
    }

    /** Whether the process can now know that it is no longer a candidate. */
    private static boolean lost(Candidate candidate, int process, Entry entry) {
      return process != candidate.process()
          || (entry.type() == EntryType.FAIL && GONE.equals(entry.error()))
          || LockWorkload.endsHold(entry, candidate.session(), RESIGN);
    }
  }
}
