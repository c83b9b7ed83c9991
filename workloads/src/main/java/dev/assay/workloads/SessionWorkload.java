package dev.assay.workloads;

import dev.assay.checker.history.Nil;
import dev.assay.core.generator.Dice;
import dev.assay.core.generator.Generators;
import dev.assay.core.run.Seed;
import dev.assay.core.spi.Client;
import dev.assay.core.spi.Context;
import dev.assay.core.spi.Coordination;
import dev.assay.core.spi.Coordination.Notice;
import dev.assay.core.spi.Coordination.Refusal;
import dev.assay.core.spi.Coordination.Reply;
import dev.assay.core.spi.Coordination.Request;
import dev.assay.core.spi.Generator;
import dev.assay.core.spi.Operation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Sessions that pipeline requests while moving between nodes. Each must see its own requests in
 * order, and must never see an older state than before.
 */
public final class SessionWorkload extends BuiltInWorkload {
  private static final List<String> KEYS = List.of("k0", "k1", "k2", "k3");

  public SessionWorkload() {
    var draft = new WorkloadDescriptor.Draft("session", "init", "burst");
    draft.description =
        "Pipeline requests in sessions that move between nodes; checks that each session's "
            + "requests stay in order";
    draft.independentKeys = true;
    draft.afterCrash = (seed, _, first) -> new BurstGenerator(new Dice(seed), KEYS, first);
    super(draft);
  }

  /** Creates the keys first: creating one on demand takes two requests, which cannot pipeline. */
  @Override
  public Generator main(Seed seed, int concurrency) {
    List<?> creations =
        KEYS.stream().map(key -> List.of("w", key, (long) KEYS.indexOf(key))).toList();
    Operation init = new Operation(Bursts.INIT, null, creations);
    return Generators.concat(
        List.of(Generators.untilOk(init), new BurstGenerator(new Dice(seed), KEYS, KEYS.size())));
  }

  @Override
  public Generator finalReads(List<String> keys) {
    List<Object> reads = new ArrayList<>();
    reads.add(List.of("sync"));
    KEYS.forEach(key -> reads.add(List.of("r", key)));
    return Generators.eachNode(Generators.untilOk(new Operation(Bursts.BURST, null, reads)));
  }

  @Override
  Client client(Coordination session, NodePaths paths) {
    Bursts bursts = new Bursts(paths);
    return new SessionClient(session, paths, bursts::execute, bursts::onNotice);
  }

  /**
   * Bursts of {@value #LEAST} to {@value #MOST} requests on one or two hot keys, with unique
   * values. In some bursts the session moves once: half the time first, so that the rest goes to
   * another node, and otherwise at a random point, cutting off requests in flight. Writes to one
   * key then surround the move; the first may arrive late or never.
   */
  record BurstGenerator(Dice dice, List<String> keys, long nextValue) implements EagerGenerator {
    static final int LEAST = 3;
    static final int MOST = 8;
    private static final double MOVES = 0.3;
    private static final double WRITES = 0.45;
    private static final double READS = 0.45;

    @Override
    public Step step(Context context, int process, RandomGenerator random) {
      int size = random.nextInt(LEAST, MOST + 1);
      int move = -1;
      if (random.nextDouble() < MOVES) {
        move = random.nextBoolean() ? 0 : random.nextInt(size);
      }
      List<String> hot = List.of(pick(random, keys), pick(random, keys));
      long value = nextValue;
      List<Object> burst = new ArrayList<>();
      for (int position = 0; position < size; position++) {
        double kind = random.nextDouble();
        String key = pick(random, hot);
        if (position == move) {
          burst.add(List.of("move", pick(random, context.nodes())));
        } else if (move > 0 && Math.abs(position - move) == 1) {
          burst.add(List.of("w", hot.getFirst(), value++));
        } else if (kind < WRITES) {
          burst.add(List.of("w", key, value++));
        } else if (kind < WRITES + READS) {
          burst.add(List.of("r", key));
        } else {
          burst.add(List.of("sync"));
        }
      }
      return new Step(
          new Operation(Bursts.BURST, null, burst), new BurstGenerator(dice.next(), keys, value));
    }

    private static String pick(RandomGenerator random, List<String> choices) {
      return choices.get(random.nextInt(choices.size()));
    }
  }

  /**
   * One client's operations. Each is a list of pipelined requests, and completes with the same
   * list, each request followed by its result.
   *
   * <ul>
   *   <li>{@code ["w", key, value]}: the outcome and the version (-1 if unknown);
   *   <li>{@code ["r", key]}: the value (nil if absent), the outcome and the version (-1 if
   *       absent);
   *   <li>{@code ["sync"]} and {@code ["move", node]}: the outcome.
   * </ul>
   *
   * <p>An outcome is {@code ok}, {@code fail} (no effect) or {@code info} (unknown). {@code init}
   * creates the keys, and is repeatable since it writes the same values. A {@code burst} fails if
   * all its requests failed, and is otherwise {@code ok} if the session outlived it.
   */
  static final class Bursts {
    static final String INIT = "init";
    static final String BURST = "burst";
    private static final long NO_VERSION = -1;

    private final NodePaths paths;
    private long sessionsLost;
    private boolean between;

    Bursts(NodePaths paths) {
      this.paths = paths;
    }

    /** Tracks the session's state. */
    synchronized void onNotice(Notice notice) {
      switch (notice) {
        case Notice.Expired _, Notice.GivenUp _ -> {
          sessionsLost++;
          between = true;
        }
        case Notice.Connected _ -> between = false;
        case Notice.Disconnected _, Notice.Fired _ -> {}
      }
    }

    private synchronized long sessionsLost() {
      return sessionsLost;
    }

    /** The session id, or empty if the next request opens a new session. */
    private synchronized String current(Conversation conversation) {
      return between ? "" : conversation.session();
    }

    void execute(Operation operation, Conversation conversation) {
      boolean first =
          switch (operation.f()) {
            case INIT -> true;
            case BURST -> false;
            default -> throw new IllegalArgumentException("unknown operation: " + operation);
          };
      if (!(operation.value() instanceof List<?> steps) || steps.isEmpty()) {
        throw new IllegalArgumentException("a burst must be a list of requests: " + operation);
      }
      List<Part> all = steps.stream().map(step -> step(step, first)).toList();
      Run run = new Run(all, first, conversation);
      for (int position = 0; position < all.size(); position++) {
        int mine = position;
        conversation.ask(all.get(position).request(), reply -> run.answered(mine, reply));
      }
    }

    /** One request and its form in the history. */
    private record Part(List<?> words, Request request) {}

    private Part step(@Nullable Object step, boolean first) {
      List<?> words = step instanceof List<?> list ? list : List.of();
      if (words.equals(List.of("sync"))) {
        return new Part(words, new Request.Sync(paths.root()));
      }
      if (words.size() >= 2 && words.get(1) instanceof String name) {
        String path = paths.of(name);
        if (words.equals(List.of("r", name))) {
          return new Part(words, new Request.GetData(path));
        }
        if (words.equals(List.of("move", name))) {
          return new Part(words, new Request.Move(name));
        }
        if (words.getLast() instanceof Long value && words.equals(List.of("w", name, value))) {
          byte[] data = NumberText.of(value);
          return new Part(
              words,
              first
                  ? new Request.Create(path, data, Coordination.Mode.PERSISTENT)
                  : new Request.SetData(path, data, ANY_VERSION));
        }
      }
      throw new IllegalArgumentException("invalid request in a burst: " + step);
    }

    /** A burst in progress. Replies may come from several threads. */
    private final class Run {
      private final List<Part> steps;
      private final boolean first;
      private final Conversation conversation;
      private final @Nullable Reply[] replies;
      private final String session;
      private final long lostBefore;
      private int left;

      private Run(List<Part> steps, boolean first, Conversation conversation) {
        this.steps = steps;
        this.first = first;
        this.conversation = conversation;
        this.replies = new @Nullable Reply[steps.size()];
        this.left = steps.size();
        this.session = current(conversation);
        this.lostBefore = sessionsLost();
      }

      private void answered(int position, Reply reply) {
        boolean last;
        synchronized (this) {
          last = replies[position] == null && --left == 0;
          replies[position] = reply;
        }
        if (last) {
          complete();
        }
      }

      private void complete() {
        List<Object> value = new ArrayList<>();
        List<String> outcomes = new ArrayList<>();
        for (int position = 0; position < steps.size(); position++) {
          Reply reply = replies[position];
          if (reply != null) {
            outcomes.add(outcome(steps.get(position).request(), reply));
            value.add(answer(steps.get(position), reply, outcomes.getLast()));
          }
        }
        boolean same = session.isEmpty() || session.equals(conversation.session());
        boolean all = outcomes.stream().allMatch("ok"::equals);
        if (Arrays.stream(replies).allMatch(Reply.NotDone.class::isInstance)) {
          conversation.notDone("every request failed: " + replies[0]);
        } else if (outcomes.stream().allMatch("fail"::equals)) {
          conversation.fail("every request failed: " + replies[0]);
        } else if (!same || sessionsLost() != lostBefore) {
          conversation.unknown("the session was lost during the burst");
        } else if (first && !all) {
          conversation.unknown("not all keys were created: " + value);
        } else {
          conversation.ok(value, null);
        }
      }
    }

    /** An existing key was created by an earlier attempt, with the same value. */
    private static String outcome(Request request, Reply reply) {
      return switch (reply) {
        case Reply.Done _, Reply.Data _ -> "ok";
        case Reply.Refused(Refusal refusal)
            when request instanceof Request.Create && refusal == Refusal.NODE_EXISTS ->
            "ok";
        case Reply.Refused(Refusal refusal)
            when request instanceof Request.GetData && refusal == Refusal.NO_NODE ->
            "ok";
        case Reply.Refused _, Reply.NotDone _ -> "fail";
        case Reply.Unknown _, Reply.Names _ -> "info";
      };
    }

    private static List<Object> answer(Part step, Reply reply, String outcome) {
      List<Object> answer = new ArrayList<>(step.words());
      switch (step.request()) {
        case Request.GetData _ -> {
          answer.add(reply instanceof Reply.Data data ? NumberText.shown(data.data()) : Nil.NIL);
          answer.add(outcome);
          answer.add(reply instanceof Reply.Data data ? (long) data.version() : NO_VERSION);
        }
        case Request.Single _ -> {
          answer.add(outcome);
          answer.add(outcome.equals("ok") ? version(reply) : NO_VERSION);
        }
        default -> answer.add(outcome);
      }
      return answer;
    }

    /** No write precedes the keys' creation, so a key from an earlier attempt has version 0. */
    private static long version(Reply reply) {
      return reply instanceof Reply.Done done ? done.version() : 0;
    }
  }
}
