package dev.assay.history.fault;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/** Draws a fault's parameters, under their names in the plan and in the history. */
public final class Parameters {
  /** The nodes in a drawn order: the first ones are hit. */
  public static final String ORDER = "order";

  /** How many nodes are hit. */
  public static final String SIZE = "size";

  /** For a one-way partition: whether inbound (true) or outbound traffic is dropped. */
  public static final String INBOUND = "inbound";

  /** For a flapping cut: the interval at which it opens and closes. */
  public static final String FLAP_MILLIS = "flapMillis";

  /** For a power loss: how many of the nodes, the last ones, regain power at once. */
  public static final String EARLY = "early";

  /** For a core fault: the time within which the quorum must make progress. */
  public static final String DEADLINE_MILLIS = "deadlineMillis";

  /** Whether the leader, if there is one, is hit first. */
  public static final String LEADER = "leader";

  /** The number of the fault's stretch, if events decide when it begins and ends. */
  public static final String STRETCH = "stretch";

  /** For a disk error: the next {@code write} or {@code sync}, or {@link #WRITE_BACK}. */
  public static final String FAILING = "failing";

  /** Every sync that has data to write fails, until the fault is healed. */
  public static final String WRITE_BACK = "write-back";

  /** For a monotonic clock: the percentage of the claimed drift by which it is fast or slow. */
  public static final String OF_CLAIM = "percentOfClaim";

  /** For a rollback: the time between the copy and the kill. */
  public static final String AGE_MILLIS = "ageMillis";

  /** The drawn parameters that a schedule replaces with its roles, or leaves out. */
  public static final List<String> OF_TARGETS = List.of(ORDER, SIZE, EARLY, LEADER, FLAP_MILLIS);

  private static final String SIGNED = "-?\\d{1,9}";

  /** One in N process faults hits a majority, and one in N hits all nodes. */
  private static final int RARELY = 8;

  private static final long SKEW_MILLIS = 5_000;
  private static final long HOUR_MILLIS = 3_600_000;
  private static final long CORE_DEADLINE_MILLIS = 10_000;

  private final Map<String, Object> drawn = new TreeMap<>();
  private final Map<String, String> forms = new TreeMap<>();
  final int nodes;
  final RandomGenerator random;

  private Parameters(int nodes, RandomGenerator random) {
    this.nodes = nodes;
    this.random = random;
  }

  /** Returns a map that the caller may change. */
  public static Map<String, Object> draw(
      FaultKind kind, List<String> nodes, RandomGenerator random) {
    List<String> order = new ArrayList<>(nodes);
    Collections.shuffle(order, Random.from(random));
    Parameters parameters = new Parameters(nodes.size(), random);
    parameters.drawn.put(ORDER, List.copyOf(order));
    kind.draw(parameters);
    if (kind.cutsPeers() && random.nextInt(3) == 0) {
      parameters.put(FLAP_MILLIS, 200L + random.nextInt(600));
    }
    return parameters.drawn;
  }

  /** The pattern of the valid values of each parameter that is specific to a kind. */
  public static Map<String, String> forms(FaultKind kind) {
    Parameters parameters = new Parameters(3, new Random(0));
    kind.draw(parameters);
    parameters.forms.keySet().removeAll(OF_TARGETS);
    return parameters.forms;
  }

  void half() {
    put(SIZE, nodes / 2);
  }

  void minority() {
    put(SIZE, 1L + random.nextInt(Math.max(1, (nodes - 1) / 2)));
  }

  void any() {
    put(SIZE, 1L + random.nextInt(nodes));
  }

  void every() {
    put(SIZE, nodes);
  }

  void age() {
    put(AGE_MILLIS, 100L + random.nextInt(1_400), "[1-9]\\d{0,3}|[12]\\d{4}");
  }

  void direction() {
    put(INBOUND, random.nextBoolean(), "true|false");
  }

  /** Mostly a minority; sometimes a majority, or all. */
  void processes() {
    processes(false);
  }

  private void processes(boolean orLeader) {
    minority();
    int rare = random.nextInt(RARELY);
    if (rare < 2) {
      put(SIZE, rare == 0 ? nodes / 2 + 1 : nodes);
    } else if (rare < 4 && orLeader) {
      drawn.put(LEADER, true);
      put(SIZE, 1);
    }
  }

  /** For kinds without a variant that always hits the leader. */
  void processesOrLeader() {
    processes(true);
  }

  void delay() {
    any();
    long delay = 50L + random.nextInt(250);
    put("delayMillis", delay);
    // Well below the delay, so that a probe can distinguish it from no delay.
    put("jitterMillis", 5 + random.nextLong(delay / 3));
  }

  /** How many datagrams are lost, and how long a connection lives on average. */
  void loss() {
    any();
    put("lossPercent", 5L + random.nextInt(46), "\\d{1,2}|100");
    put("lifeMillis", 200L + random.nextInt(1_800));
  }

  void bandwidth() {
    any();
    put("bytesPerSecond", 4_000L + random.nextInt(28_000));
  }

  /** The share of one core that is left to a node. */
  void cpu() {
    any();
    put("cpuPercent", 2L + random.nextInt(14));
  }

  /** A node's limit, as a share of the memory that it uses. */
  void memory() {
    minority();
    put("memoryPercent", 50L + random.nextInt(50));
  }

  /** One node, a majority, or all; some of them may come back at once, and the rest at the end. */
  void powerLoss() {
    int size = List.of(1, nodes / 2 + 1, nodes).get(random.nextInt(3));
    put(SIZE, size);
    if (size > 1 && random.nextBoolean()) {
      put(EARLY, 1L + random.nextInt(size - 1));
    }
  }

  /** Leaves exactly a quorum. */
  void core() {
    put(SIZE, nodes - (nodes / 2 + 1));
    put(DEADLINE_MILLIS, CORE_DEADLINE_MILLIS);
  }

  /** How much longer a sync takes. */
  void slowDisk() {
    put(SIZE, random.nextBoolean() ? 1 : nodes);
    put("syncMillis", 100L + random.nextInt(400));
  }

  /** Whether the next write or the next sync fails. */
  void diskError() {
    put(FAILING, random.nextBoolean() ? "write" : "sync", "write|sync|" + WRITE_BACK);
  }

  /** Which of the existing files is damaged, and where. */
  void position() {
    put("file", (long) random.nextInt(1_000), SIGNED);
    put("millionths", (long) random.nextInt(1_000_000), "\\d{1,6}|1000000");
  }

  void bitFlip() {
    position();
    put("bit", (long) random.nextInt(8), "[0-7]");
  }

  void action() {
    put(ActionNames.CHOICE, random.nextInt(ActionNames.CHOICES));
  }

  void clockJump() {
    offset(HOUR_MILLIS);
  }

  void clientClockJump() {
    long millis = (long) (1_000 * Math.pow(HOUR_MILLIS / 1_000.0, random.nextDouble()));
    put("offsetMillis", random.nextBoolean() ? millis : -millis, SIGNED);
  }

  void replyDelay() {
    put("delayMillis", 500L + random.nextInt(2_500), "[1-9]\\d{0,6}");
  }

  void clockSkew() {
    offset(SKEW_MILLIS);
  }

  /** Mostly slow, since a slow clock makes a lease last too long. */
  void claimedDrift() {
    minority();
    put(OF_CLAIM, random.nextInt(3) == 0 ? 100L : -100L, "-?(100|[1-9]\\d?)");
  }

  /** The rate of a clock; 1000 is no drift. */
  void drift() {
    any();
    long drift = 20L + random.nextInt(81);
    put("ratePermille", random.nextBoolean() ? 1_000 + drift : 1_000 - drift);
  }

  /** A wall-clock offset, forward if positive. Small and large offsets are equally frequent. */
  private void offset(long most) {
    any();
    long millis = (long) (50 * Math.pow(most / 50.0, random.nextDouble()));
    put("offsetMillis", random.nextBoolean() ? millis : -millis, SIGNED);
  }

  void put(String name, long value) {
    put(name, value, "\\d{1,9}");
  }

  /** Sets a parameter; a schedule may give it any value that matches {@code form}. */
  void put(String name, Object value, String form) {
    drawn.put(name, value);
    forms.put(name, form);
  }

  /** Marks a change of version that goes back to the older one. */
  public static final String BACK = "back";

  /** In the proof of a change of version: how many nodes of the group are still to change. */
  public static final String REMAINING = "remaining";
}
