package dev.assay.checker.bank;

import dev.assay.checker.Checker;
import dev.assay.checker.Limits;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryJson;
import dev.assay.checker.history.Events;
import dev.assay.checker.history.HistoryException;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.history.Operations;
import dev.assay.checker.verdict.Explanation;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Tally;
import dev.assay.checker.verdict.Words;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;

/**
 * Checks the {@code atomic} guarantee on banks with {@code open} (value: a map with the list {@code
 * accounts} and the number {@code balance}), {@code transfer} (value: a map, with {@code doomed}
 * true if it must be refused) and {@code read}, which returns a snapshot of all accounts (see
 * {@link Balances}). Keys are checked independently. Anomalies:
 *
 * <ul>
 *   <li>{@code wrong-total}: the balances of a read do not add up to the total, or a read shows no
 *       account although the bank is known to be open;
 *   <li>{@code torn}: a read shows an account that does not exist, or omits accounts and their
 *       money (an empty account may be omitted);
 *   <li>{@code nil-balance}: a read shows nil as a balance or as an account;
 *   <li>{@code negative-balance}: an account is overdrawn, unless that is allowed;
 *   <li>{@code not-refused}: a transfer with an unsatisfiable condition was acknowledged.
 * </ul>
 *
 * <p>Every transfer preserves the total whether it happened or not, so transfers of unknown outcome
 * cannot cause a false alarm. Reads may overlap anything and may be stale, but each must be a
 * snapshot. {@link Bank} explains where the total comes from and when a bank is known to be open.
 * Time and memory are linear; the limits are ignored.
 *
 * @param total the total of a bank that has no {@code open} operation
 * @param negativeBalances whether accounts may be overdrawn
 */
public record BankChecker(OptionalLong total, boolean negativeBalances) implements Checker {
  static final String NAME = "atomic";
  private static final String WRONG_TOTAL = "wrong-total";
  private static final String TORN = "torn";
  private static final String NIL_BALANCE = "nil-balance";
  private static final String NEGATIVE = "negative-balance";
  private static final String NOT_REFUSED = "not-refused";

  public BankChecker() {
    this(OptionalLong.empty(), false);
  }

  @Override
  public List<Guarantee> check(List<Entry> history, Limits limits) {
    try {
      return List.of(new Audit().of(history));
    } catch (HistoryException | ArithmeticException e) {
      return List.of(Guarantee.unknown(NAME, unreadable(e)));
    }
  }

  private static String unreadable(RuntimeException e) {
    String why = e instanceof ArithmeticException ? "the balances exceed 64 bits" : e.getMessage();
    return "The history cannot be checked: " + why;
  }

  private final class Audit {
    private final Tally tally =
        new Tally(NAME, WRONG_TOTAL, TORN, NIL_BALANCE, NEGATIVE, NOT_REFUSED);

    private long reads;
    private long transfers;

    /** Whether some read was compared with a total that it did not define itself. */
    private boolean compared;

    Guarantee of(List<Entry> history) {
      long finalPhase = Events.finalPhase(history);
      Operations.byKey(Operations.ofClients(history))
          .forEach((key, operations) -> audit(new Bank(key, operations, total, finalPhase)));
      tally.doubtIf(reads == 0, "No read showed balances whose expected total is known.");
      tally.doubtIf(transfers == 0, "No transfer was acknowledged.");
      tally.doubtIf(
          !compared,
          "The expected total is unknown, and there is no second read to compare with the first."
              + " Pass --total to assay check.");
      return tally.conclude(
          Map.of("reads", reads, "transfers", transfers),
          "All %d reads show the correct total balance (%d committed transfers)."
              .formatted(reads, transfers));
    }

    private void audit(Bank bank) {
      for (OperationRecord read : bank.reads) {
        try {
          audit(bank, read, Balances.of(read));
        } catch (HistoryException | ArithmeticException e) {
          // A malformed read must not hide a violation in another one.
          tally.doubtIf(true, unreadable(e));
        }
      }
      for (OperationRecord transfer : bank.transfers) {
        if (transfer.invoke().value() instanceof Map<?, ?> what
            && Boolean.TRUE.equals(what.get("doomed"))) {
          tally.violation(NOT_REFUSED, transfer, () -> notRefused(bank, transfer));
        } else {
          transfers++;
        }
      }
    }

    private void audit(Bank bank, OperationRecord read, Balances shown) {
      Bank.Terms terms = bank.terms;
      if (shown.nil() != null) {
        tally.violation(
            NIL_BALANCE, read, () -> impossible(bank, read, String.valueOf(shown.nil())));
        return;
      }
      if (shown.amounts().isEmpty()) {
        OperationRecord proof = bank.knownOpenBefore(read);
        if (proof != null && (terms == null ? total.orElse(1) : terms.total()) != 0) {
          tally.violation(WRONG_TOTAL, read, () -> vanished(bank, proof, read));
        }
        return;
      }
      Map<String, Long> amounts = shown.amounts();
      amounts.forEach((account, amount) -> {
        if (amount < 0 && !negativeBalances) {
          tally.violation(NEGATIVE, read, () -> overdrawn(bank, read, account, amount));
        }
      });
      if (terms != null) {
        reads++;
        compared |= total.isPresent() || terms.since().id() != read.id();
        compare(bank, terms, read, shown);
      }
    }

    private void compare(Bank bank, Bank.Terms terms, OperationRecord read, Balances shown) {
      Set<String> unexpected = bank.unexpected(shown);
      boolean wrong = shown.sum() != terms.total();
      if (!unexpected.isEmpty()) {
        String what = "accounts that were not opened: " + String.join(", ", unexpected);
        tally.violation(TORN, read, () -> torn(bank, terms, read, what));
      } else if (wrong && bank.opened() && !shown.amounts().keySet().equals(terms.accounts())) {
        Set<String> missing = new TreeSet<>(terms.accounts());
        missing.removeAll(shown.amounts().keySet());
        String what = "no account named " + String.join(", ", missing);
        tally.violation(TORN, read, () -> torn(bank, terms, read, what));
      } else if (wrong) {
        tally.violation(WRONG_TOTAL, read, () -> wrongTotal(bank, terms, read, shown));
      }
    }
  }

  private static Explanation impossible(Bank bank, OperationRecord read, String what) {
    return Explanation.of("a read%s shows %s", Words.of(bank.key), what)
        .then("Every account must have a name and a numeric balance.")
        .then("However, %s, showed %s.", read, what)
        .broken(read, "this read shows %s", what);
  }

  private static Explanation overdrawn(
      Bank bank, OperationRecord read, String account, long amount) {
    return Explanation.of(
            "the account %s%s has a negative balance: %d", account, Words.of(bank.key), amount)
        .then("Balances must not be negative, unless you pass --negative-balances to assay check.")
        .then("However, %s, showed a balance of %d in the account %s.", read, amount, account)
        .broken(read, "the account %s holds %d", account, amount);
  }

  private static Explanation vanished(Bank bank, OperationRecord proof, OperationRecord read) {
    return Explanation.of("a read%s shows no account, although accounts exist", Words.of(bank.key))
        .then("The accounts existed by the end of %s.", proof)
        .then("However, %s, began later and showed no account.", read)
        .known(proof, "the accounts exist")
        .broken(read, "this read shows no account");
  }

  private static Explanation torn(Bank bank, Bank.Terms terms, OperationRecord read, String what) {
    return Explanation.of("a read%s shows %s", Words.of(bank.key), what)
        .then("%s", premise(bank, terms))
        .then("However, %s, showed %s.", read, what)
        .known(terms.since(), "all %d accounts exist", terms.accounts().size())
        .broken(read, "this read shows %s", what);
  }

  private static Explanation wrongTotal(
      Bank bank, Bank.Terms terms, OperationRecord read, Balances balances) {
    String shown = EntryJson.valueText(balances.amounts());
    long total = balances.sum();
    long right = terms.total();
    return Explanation.of("the accounts%s total %d instead of %d", Words.of(bank.key), total, right)
        .then("%s", premise(bank, terms))
        .then("A transfer either moves money between accounts or has no effect.")
        .then("However, %s, showed %s: the total was %d instead of %d.", read, shown, total, right)
        .known(terms.since(), "the total is always %d", right)
        .broken(read, "the total is %d, not %d", total, right);
  }

  private static String premise(Bank bank, Bank.Terms terms) {
    OperationRecord since = terms.since();
    String accounts = String.join(", ", terms.accounts()) + Words.on(bank.key);
    return bank.opened()
        ? "%s opened the accounts %s atomically, %s, with a balance of %d each."
            .formatted(
                Words.who(since),
                accounts,
                Words.when(since),
                terms.total() / terms.accounts().size())
        : "%s, showed the accounts %s; their balances must sum to %d."
            .formatted(Words.operation(since), accounts, terms.total());
  }

  private static Explanation notRefused(Bank bank, OperationRecord transfer) {
    return Explanation.of(
            "a transfer%s succeeded, although its precondition was false", Words.on(bank.key))
        .then(
            "At %s, %s requested a transfer with a precondition that can never be true.",
            Words.begin(transfer), Words.who(transfer))
        .then(
            "However, the transfer was acknowledged at %s instead of being refused.",
            Words.end(transfer))
        .broken(transfer, "the transfer must be refused");
  }
}
