package dev.assay.tools.bench;

import static dev.assay.checker.zones.RegisterHistory.NEVER;
import static dev.assay.checker.zones.RegisterHistory.NONE;

import dev.assay.batch.Trials;
import dev.assay.checker.Checker;
import dev.assay.checker.Limits;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.ReadHistory;
import dev.assay.checker.linearizability.LinearizabilityChecker;
import dev.assay.checker.model.CounterModel;
import dev.assay.checker.model.FailedOps;
import dev.assay.checker.model.HintSpoiler;
import dev.assay.checker.model.KeyValueModel;
import dev.assay.checker.model.KeyValueStoreModel;
import dev.assay.checker.model.Model;
import dev.assay.checker.model.NilReads;
import dev.assay.checker.model.RegisterModel;
import dev.assay.checker.model.ZnodeModel;
import dev.assay.checker.txn.Consistency;
import dev.assay.checker.txn.TxnChecker;
import dev.assay.checker.txn.TxnHistory;
import dev.assay.checker.verdict.Verdict;
import dev.assay.checker.zones.RegisterHistory;
import dev.assay.checker.zones.Zones;
import dev.assay.engine.NoInputException;
import dev.assay.engine.Stopwatch;
import dev.assay.engine.UsageException;
import dev.assay.generate.GeneratedModel;
import dev.assay.generate.HistoryGenerator;
import dev.assay.generate.HistorySettings;
import dev.assay.history.formats.HistoryFiles;
import dev.assay.history.formats.HistoryFormat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Times the checkers on in-memory histories, after warm-up, on one thread. JVM startup and file
 * reading, which dominate {@code assay check}, are excluded. An unexpected verdict aborts. The
 * large histories' sizes are divided by {@code scale}; {@code recorded} is a folder with {@code
 * etcd-logs} and {@code kv}, or null for none.
 */
public record CheckerBench(
    long seed, int scale, int rounds, @Nullable Path recorded, Figure.Listener listener) {
  private static final Limits LIMITS = new Limits(120_000, 1L << 30);
  private static final RegisterModel REGISTER =
      new RegisterModel(FailedOps.CONSTRAIN, NilReads.ABSENT);
  private static final int WARM_UP = 2;
  private static final int MANY_WARM_UP = 30;

  /** Fails at once if recorded histories are missing, although they are measured last. */
  public CheckerBench {
    if (scale < 1 || rounds < 1) {
      throw new UsageException(
          "--rounds (%d) and --scale (%d) must be at least 1".formatted(rounds, scale));
    }
    if (recorded != null) {
      var _ = files(recorded.resolve("etcd-logs"));
      var _ = files(recorded.resolve("kv"));
    }
  }

  public void run() throws IOException, InterruptedException {
    int large = 1_000_000 / scale;
    register(10_000_000 / scale);
    HistorySettings cas = HistorySettings.of(seed, 10_000, 20, 1_000);
    model("cas-register-10000", GeneratedModel.CAS_REGISTER, cas, REGISTER, 0);
    HistorySettings hinted = cas.withHints();
    model("cas-register-10000-hinted", GeneratedModel.CAS_REGISTER, hinted, REGISTER, 0, 10);
    transactions(large);
    HistorySettings tree = HistorySettings.of(seed, large, 50, 0).withKeys(500);
    model("znodes-hinted-" + large, GeneratedModel.ZNODES, tree, new ZnodeModel(), 0, 100);
    HistorySettings counter = HistorySettings.of(seed, large, 20, large / 100);
    model("counter-" + large, GeneratedModel.COUNTER, counter, new CounterModel(), 0);
    if (recorded != null) {
      recorded(recorded);
    }
  }

  private void register(int size) throws IOException, InterruptedException {
    RegisterHistory history = uniqueWrites(seed, size, 500, size / 200);
    report("register-unique-" + size, () -> Zones.decide(history) instanceof Zones.Answer.Possible);
  }

  /** Measures a generated history once for each number of wrong hints. */
  private void model(
      String name, GeneratedModel made, HistorySettings how, Model<?, ?> model, int... wrongHints)
      throws IOException, InterruptedException {
    for (int wrong : wrongHints) {
      List<Entry> entries = HistoryGenerator.generate(made, how);
      ReadHistory history = ReadHistory.of(HintSpoiler.spoil(seed, entries, wrong));
      history.ofClients();
      Checker checker = LinearizabilityChecker.linearizable(model);
      report(
          wrong == 0 ? name : name + "-wrong-" + wrong,
          () -> checker.check(history, LIMITS).getFirst().verdict() == Verdict.VALID);
    }
  }

  private void transactions(int size) throws IOException, InterruptedException {
    TxnChecker checker = TxnChecker.ofLists(Consistency.STRICT_SERIALIZABLE);
    HistorySettings how = HistorySettings.of(seed, size, 10, 0);
    TxnHistory history = checker.read(HistoryGenerator.generate(GeneratedModel.LIST_APPEND, how));
    report("list-append-" + size, () -> checker.verdict(history, LIMITS).equals("valid"));
  }

  private void recorded(Path folder) throws IOException, InterruptedException {
    LinearizabilityChecker<?, ?> register = LinearizabilityChecker.linearizable(REGISTER);
    LinearizabilityChecker<?, ?> keys = LinearizabilityChecker.linearizable(new KeyValueModel());
    LinearizabilityChecker<?, ?> store =
        LinearizabilityChecker.linearizable(new KeyValueStoreModel());
    List<BooleanSupplier> all = new ArrayList<>();
    for (Path file : files(folder.resolve("etcd-logs"))) {
      List<Entry> history = read(file);
      all.add(() -> register.decide(history, LIMITS) != Verdict.UNKNOWN);
    }
    for (Path file : files(folder.resolve("kv"))) {
      List<Entry> history = read(file);
      all.add(() -> keys.decide(history, LIMITS) != Verdict.UNKNOWN);
      String name = file.getFileName().toString().replace(".txt", "");
      if (name.startsWith("c10")) {
        Verdict expected = name.contains("bad") ? Verdict.INVALID : Verdict.VALID;
        var whole = ReadHistory.of(history.stream().map(KeyValueStoreModel::whole).toList());
        report("unpartitioned-" + name, () -> store.decide(whole, LIMITS) == expected);
      }
    }
    BooleanSupplier every = () -> all.stream().allMatch(BooleanSupplier::getAsBoolean);
    time("recorded-" + all.size() + "-files", MANY_WARM_UP, every).forEach(listener::figure);
    List<List<Figure>> each = new ArrayList<>();
    for (BooleanSupplier check : all) {
      each.add(time("recorded-slowest-file", 1, check));
    }
    Collections.max(each, Comparator.comparingDouble(figures -> figures.getFirst().value()))
        .forEach(listener::figure);
  }

  private static List<Path> files(Path folder) {
    try (var listed = Files.list(folder)) {
      List<Path> files = listed.filter(Files::isRegularFile).sorted().toList();
      if (files.isEmpty()) {
        throw new NoInputException("--histories: there are no history files in " + folder, null);
      }
      return files;
    } catch (IOException unreadable) {
      throw new NoInputException("--histories: cannot read the folder " + folder, unreadable);
    }
  }

  private static List<Entry> read(Path file) {
    return NoInputException.unlessRead(
        file, () -> ReadHistory.of(HistoryFiles.read(file, HistoryFormat.AUTO).entries()));
  }

  private void report(String name, BooleanSupplier check) throws IOException, InterruptedException {
    time(name, WARM_UP, check).forEach(listener::figure);
  }

  /** Returns the wall-clock time and the thread's CPU time. */
  private List<Figure> time(String name, int warmUp, BooleanSupplier check)
      throws IOException, InterruptedException {
    Rounds.Round round =
        _ -> {
          long cpu = Trials.cpuNanos();
          Stopwatch watch = new Stopwatch();
          if (!check.getAsBoolean()) {
            throw new IllegalStateException("wrong verdict from the checker in benchmark " + name);
          }
          long wall = watch.nanos();
          cpu = Trials.cpuNanos() - cpu;
          return List.of(
              new Reading(name, "ms", wall / 1e6), new Reading(name + ".cpu", "ms", cpu / 1e6));
        };
    return Rounds.measure(warmUp, rounds, round).figures("checker.");
  }

  /**
   * Generates a linearizable register's history in arrays, since millions of entries would not fit
   * into memory. Every value is written once, half of the operations read, and each takes effect at
   * a random moment while it is open. Half of the indeterminate writes take effect.
   */
  private static RegisterHistory uniqueWrites(long seed, int size, int clients, int indeterminate) {
    SplittableRandom random = new SplittableRandom(seed);
    double loss = 2.0 * indeterminate / Math.max(1, size);
    int[] open = filled(clients, NONE);
    boolean[] effective = new boolean[clients];
    boolean[] lost = new boolean[clients];
    int[] start = new int[size];
    int[] end = filled(size, NEVER);
    int[] requires = filled(size, NONE);
    int[] produces = filled(size, NONE);
    int register = 0;
    int nextValue = 1;
    int begun = 0;
    int ended = 0;
    while (ended < size) {
      int client = random.nextInt(clients);
      int operation = open[client];
      if (operation == NONE && begun < size) {
        effective[client] = false;
        start[begun] = begun + ended;
        produces[begun] = random.nextBoolean() ? nextValue++ : NONE;
        open[client] = begun++;
      } else if (operation != NONE && !effective[client]) {
        effective[client] = true;
        boolean write = produces[operation] != NONE;
        lost[client] = write && random.nextDouble() < loss;
        requires[operation] = write ? NONE : register;
        if (write && (!lost[client] || random.nextBoolean())) {
          register = produces[operation];
        }
      } else if (operation != NONE) {
        end[operation] = lost[client] ? NEVER : begun + ended;
        open[client] = NONE;
        ended++;
      }
    }
    return new RegisterHistory(start, end, requires, produces, nextValue, 0, begun + ended);
  }

  private static int[] filled(int length, int value) {
    int[] array = new int[length];
    Arrays.fill(array, value);
    return array;
  }
}
