package dev.assay.generate;

import dev.assay.checker.history.Nil;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/**
 * Banks with {@code open}, {@code transfer} between accounts (a quarter are doomed to fail) and an
 * atomic {@code read} of all accounts. At the end every node reads every bank.
 */
final class BankService extends Store.OfSeveral {
  private static final List<String> ACCOUNTS = List.of("a", "b", "c", "d", "e");
  private static final long BALANCE = 100;
  private static final long MOST_AMOUNT = 9;
  private static final double READS = 0.4;
  private static final double DOOMED = 0.25;

  private final Map<String, Map<String, Long>> balances = new HashMap<>();
  private long nextId;

  BankService(Setup setup) {
    super("bank", setup);
  }

  @Override
  public void begin(Script script) {
    int process = script.process();
    for (int number = 0; number < keys; number++) {
      Map<String, Object> value = Fields.of("accounts", ACCOUNTS, "balance", BALANCE);
      String bank = "bank" + number;
      script.run(process, Request.change("open", bank, Fields.with(value, "id", nextId++)));
      script.run(process, transfer(bank, true));
      script.run(process, transfer(bank, false));
      script.run(process, read(bank));
    }
  }

  @Override
  public void finish(Script script) {
    script.ask(script.observers(), keys, number -> read(key(number)));
  }

  private static Request read(String bank) {
    return Request.read("read", bank, Map.of("accounts", ACCOUNTS));
  }

  private Request transfer(String bank, boolean doomed) {
    int from = random.nextInt(ACCOUNTS.size());
    int to = (from + 1 + random.nextInt(ACCOUNTS.size() - 1)) % ACCOUNTS.size();
    Map<String, Object> value = new LinkedHashMap<>();
    value.put("from", ACCOUNTS.get(from));
    value.put("to", ACCOUNTS.get(to));
    value.put("amount", 1 + random.nextLong(MOST_AMOUNT));
    value.put("id", nextId++);
    if (doomed) {
      value.put("doomed", true);
    }
    return Request.change("transfer", bank, value);
  }

  @Override
  public Request draw(int process) {
    return random.nextDouble() < READS
        ? read(any())
        : transfer(any(), random.nextDouble() < DOOMED);
  }

  private Map<String, Long> bank(Request request) {
    return balances.computeIfAbsent(String.valueOf(request.key()), _ -> new LinkedHashMap<>());
  }

  @Override
  public Answer perform(int process, Request request) {
    Map<String, Long> bank = bank(request);
    return switch (request.f()) {
      case "open" -> {
        ACCOUNTS.forEach(account -> bank.put(account, BALANCE));
        yield request.ok();
      }
      case "transfer" -> transfer(bank, request);
      default -> Answer.ok(new LinkedHashMap<>(bank));
    };
  }

  private static Answer transfer(Map<String, Long> bank, Request request) {
    Map<String, Object> value = Fields.all(request);
    long amount = Fields.number(request, "amount");
    String from = String.valueOf(value.get("from"));
    if (bank.getOrDefault(from, 0L) < amount) {
      return request.fail("insufficient");
    }
    if (value.containsKey("doomed")) {
      return request.fail("moved");
    }
    bank.merge(from, -amount, Long::sum);
    bank.merge(String.valueOf(value.get("to")), amount, Long::sum);
    return request.ok();
  }

  @Override
  public List<Plant> plants() {
    return List.of(
        wrongRead(
            "wrong-total",
            "a read shows balances with the wrong total",
            (shown, account) -> shown.put(account, balance(shown, account) + 1)),
        wrongRead("torn", "a read omits an account that holds money", Map::remove),
        wrongRead(
            "nil-balance",
            "a read shows nil as a balance",
            (shown, account) -> shown.put(account, Nil.NIL)),
        wrongRead("negative-balance", "an account is overdrawn", BankService::overdraw),
        Plant.of(
            "not-refused",
            "a transfer that the server must refuse is acknowledged",
            script -> {
              Request transfer = transfer(any(), true);
              script.fake(script.process(), transfer, transfer.ok());
            }));
  }

  /** Plants a read whose result is altered for an account that holds money. */
  private Plant wrongRead(
      String name, String what, BiConsumer<Map<String, Object>, String> change) {
    return Plant.of(
        name,
        what,
        script -> {
          Request read = read(any());
          Map<String, Object> shown = new LinkedHashMap<>(bank(read));
          List<String> funded = ACCOUNTS.stream().filter(each -> balance(shown, each) > 0).toList();
          change.accept(shown, funded.get(random.nextInt(funded.size())));
          script.fake(script.process(), read, Answer.ok(shown));
        });
  }

  private static void overdraw(Map<String, Object> shown, String account) {
    String other = ACCOUNTS.get((ACCOUNTS.indexOf(account) + 1) % ACCOUNTS.size());
    shown.put(other, balance(shown, other) + balance(shown, account) + 1);
    shown.put(account, -1L);
  }

  private static long balance(Map<String, Object> shown, String account) {
    return shown.get(account) instanceof Long balance ? balance : 0;
  }
}
