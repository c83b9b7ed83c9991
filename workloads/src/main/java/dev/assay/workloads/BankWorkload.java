package dev.assay.workloads;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.core.generator.Dice;
import dev.assay.core.run.Seed;
import dev.assay.core.spi.Context;
import dev.assay.core.spi.Coordination.Mode;
import dev.assay.core.spi.Coordination.Refusal;
import dev.assay.core.spi.Coordination.Reply;
import dev.assay.core.spi.Coordination.Request;
import dev.assay.core.spi.Generator;
import dev.assay.core.spi.Generator.Next;
import dev.assay.core.spi.Operation;
import dev.assay.workloads.BuiltInWorkload.Calls;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * Transfers between bank accounts. About one bank per two clients is active, so that transfers
 * conflict but reads still succeed. The final phase reads each bank on every node. Each account is
 * a node that holds the balance and a mark that makes the data unique.
 *
 * <ul>
 *   <li>{@code open} creates all accounts in one multi, or fails with {@value #EXISTS}.
 *   <li>{@code transfer} reads both accounts, and writes both in one multi conditional on their
 *       versions. A {@code doomed} one requires an impossible version of the second account.
 *       Overdrafts fail.
 *   <li>{@code read} reads all accounts, then checks all versions in one multi, so the balances
 *       existed at one instant. It fails if a version changed.
 * </ul>
 *
 * <p>A read that misses accounts may have raced with the opening, or used a lagging node, so it is
 * repeated after a {@code sync}. Accounts are opened together and never closed, so it then finds
 * all, or none (an empty map) if the bank is not open yet.
 */
public final class BankWorkload extends BuiltInWorkload {
  static final String OPEN = "open";
  static final String TRANSFER = "transfer";
  static final String READ = "read";
  static final String EXISTS = "exists";
  static final String MOVED = "moved";
  static final String DOOMED = "doomed";

  /** No account changes this many times. */
  private static final int FAR_AHEAD = 1_000_000_000;

  private static final int CLIENTS_PER_BANK = 2;
  private static final Keys KEYS = new Keys("bank", 300);

  public BankWorkload() {
    var draft = new WorkloadDescriptor.Draft("bank", OPEN, TRANSFER, READ);
    draft.description =
        "Transfer money in transactions, and read all accounts; the total must not change";
    draft.calls = Calls.BANK;
    draft.needs = List.of("balances", OPEN, TRANSFER);
    // A transfer would fail in a bank that the crash has kept from opening.
    draft.afterCrash =
        toLatestKeys("", (_, id) -> new Operation(OPEN, "bank" + id, BankGenerator.opening(id)));
    super(draft);
  }

  @Override
  public Generator main(Seed seed, int concurrency) {
    return KEYS.generator(
        seed,
        concurrency / CLIENTS_PER_BANK,
        (own, number) ->
            new BankGenerator(
                new Dice(own), number * KEYS.operations(), BankGenerator.State.CLOSED, 0));
  }

  @Override
  public Generator finalReads(List<String> keys) {
    Operation read = BankGenerator.read();
    return onEachNode(keys, read.f(), read.value());
  }

  private record Account(long balance, int version) {}

  @Override
  void execute(Operation operation, Conversation conversation) {
    String bank = key(operation);
    switch (operation.f()) {
      case OPEN -> open(bank, operation, conversation);
      case TRANSFER -> transfer(bank, operation, conversation);
      case READ -> read(bank, accounts(operation), true, conversation);
      default -> throw new IllegalArgumentException("unknown bank operation: " + operation);
    }
  }

  private static String path(Conversation conversation, String bank, Object account) {
    return conversation.paths.of(bank + "-" + account);
  }

  private static List<String> accounts(Operation operation) {
    return ((List<?>) field(List.class, operation.value(), "accounts"))
        .stream().map(String::valueOf).toList();
  }

  private void open(String bank, Operation operation, Conversation conversation) {
    byte[] data = NumberText.of(number(operation, "balance"), number(operation, "id"));
    List<Request.Single> creations = new ArrayList<>();
    for (String account : accounts(operation)) {
      creations.add(new Request.Create(path(conversation, bank, account), data, Mode.PERSISTENT));
    }
    conversation.change(
        new Request.Multi(creations),
        "opening the bank",
        Map.of(Refusal.NODE_EXISTS, () -> conversation.fail(EXISTS)));
  }

  private void transfer(String bank, Operation operation, Conversation conversation) {
    String from = field(String.class, operation.value(), "from");
    String to = field(String.class, operation.value(), "to");
    long amount = number(operation, "amount");
    long id = number(operation, "id");
    boolean doomed = operation.value() instanceof Map<?, ?> value && value.containsKey(DOOMED);
    collect(
        bank,
        List.of(from, to),
        new LinkedHashMap<>(),
        conversation,
        found -> {
          Account giver = found.get(from);
          Account taker = found.get(to);
          if (giver == null || taker == null) {
            conversation.fail("the bank is not open");
          } else if (giver.balance() < amount) {
            conversation.fail("insufficient");
          } else {
            byte[] less = NumberText.of(giver.balance() - amount, id);
            byte[] more = NumberText.of(taker.balance() + amount, id);
            int version = taker.version() + (doomed ? FAR_AHEAD : 0);
            Request.Single give =
                new Request.SetData(path(conversation, bank, from), less, giver.version());
            Request.Single take = new Request.SetData(path(conversation, bank, to), more, version);
            conversation.change(
                new Request.Multi(List.of(give, take)), "the transfer", moved(conversation));
          }
        });
  }

  private static Map<Refusal, Runnable> moved(Conversation conversation) {
    return Map.of(Refusal.BAD_VERSION, () -> conversation.fail(MOVED));
  }

  private void read(
      String bank, List<String> accounts, boolean mayBeOvertaken, Conversation conversation) {
    collect(
        bank,
        accounts,
        new LinkedHashMap<>(),
        conversation,
        found -> {
          if (found.size() < accounts.size() && mayBeOvertaken) {
            conversation.sync(
                conversation.paths.root(), () -> read(bank, accounts, false, conversation));
          } else if (found.isEmpty()) {
            conversation.ok(Map.of(), null);
          } else {
            check(bank, found, conversation);
          }
        });
  }

  /** Reads accounts one after the other, and leaves out those that are absent. */
  private void collect(
      String bank,
      List<String> left,
      Map<String, Account> found,
      Conversation conversation,
      Consumer<Map<String, Account>> next) {
    if (left.isEmpty()) {
      next.accept(found);
      return;
    }
    String error = "reading an account returned";
    Runnable rest = () -> collect(bank, left.subList(1, left.size()), found, conversation, next);
    conversation.read(
        path(conversation, bank, left.getFirst()),
        error,
        data -> {
          OptionalLong balance = NumberText.first(data.data());
          if (balance.isEmpty()) {
            conversation.fail(error + " " + NumberText.shown(data.data()));
          } else {
            found.put(left.getFirst(), new Account(balance.getAsLong(), data.version()));
            rest.run();
          }
        },
        rest);
  }

  private void check(String bank, Map<String, Account> found, Conversation conversation) {
    List<Request.Single> checks = new ArrayList<>();
    Map<String, Object> balances = new LinkedHashMap<>();
    found.forEach((name, account) -> {
      checks.add(new Request.Check(path(conversation, bank, name), account.version()));
      balances.put(name, account.balance());
    });
    conversation.look(
        new Request.Multi(checks),
        Conversation.expect(
            Reply.Done.class,
            done -> conversation.ok(balances, done.zxid()),
            moved(conversation),
            reply -> conversation.fail("the check returned " + reply)));
  }

  /**
   * Opens a bank until a result shows that it is open, then transfers and reads. Every fourth
   * transfer is doomed. {@code nextId} is the next unique mark.
   */
  record BankGenerator(Dice dice, long nextId, State state, long transfers)
      implements EagerGenerator {
    static final List<String> ACCOUNTS = List.of("a", "b", "c", "d", "e");

    private static final long BALANCE = 100;
    private static final long MOST_AMOUNT = 9;
    private static final double READS = 0.4;
    private static final int DOOMED_EVERY = 4;

    enum State {
      CLOSED,
      OPENING,
      OPEN
    }

    @Override
    public Next next(Context context) {
      return state == State.OPENING
          ? new Next.Pending(Long.MAX_VALUE, this)
          : EagerGenerator.super.next(context);
    }

    @Override
    public Step step(Context context, int process, RandomGenerator random) {
      if (state == State.CLOSED) {
        return step(new Operation(OPEN, null, opening(nextId)), State.OPENING, transfers);
      }
      return random.nextDouble() < READS
          ? step(read(), state, transfers)
          : step(transfer(random), state, transfers + 1);
    }

    private Step step(Operation operation, State next, long transfersThen) {
      return new Step(operation, new BankGenerator(dice.next(), nextId + 1, next, transfersThen));
    }

    static Object opening(long id) {
      return Maps.fields("accounts", ACCOUNTS, "balance", BALANCE, "id", id);
    }

    static Operation read() {
      return new Operation(READ, null, Map.of("accounts", ACCOUNTS));
    }

    private Operation transfer(RandomGenerator random) {
      int from = random.nextInt(ACCOUNTS.size());
      int to = (from + 1 + random.nextInt(ACCOUNTS.size() - 1)) % ACCOUNTS.size();
      Map<String, Object> value = Maps.fields("from", ACCOUNTS.get(from), "to", ACCOUNTS.get(to));
      value.put("amount", 1 + random.nextLong(MOST_AMOUNT));
      value.put("id", nextId);
      if (transfers % DOOMED_EVERY == DOOMED_EVERY - 1) {
        value.put(DOOMED, true);
      }
      return new Operation(TRANSFER, null, value);
    }

    @Override
    public Generator update(Context context, Entry entry) {
      if (!entry.f().equals(OPEN) || !entry.type().completes()) {
        return this;
      }
      boolean open = entry.type() == EntryType.OK || EXISTS.equals(entry.error());
      State next = open ? State.OPEN : State.CLOSED;
      return new BankGenerator(dice, nextId, next, transfers);
    }
  }
}
