package dev.assay.checker.bank;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.HistoryException;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.history.Values;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The operations on one bank, and what follows from them.
 *
 * <p>Accounts and total come from the {@code open} that took effect: an acknowledged one, or those
 * of unknown outcome if all are alike. Without any {@code open}, as in Jepsen's test, they come
 * from the first read that shows an account; a total given by the user takes precedence.
 *
 * <p>The bank is known to be open after an acknowledged open or transfer, or a read that shows an
 * account. A session may be served by a node that lags, so before the final phase a read within a
 * session is bound only by what that session has seen.
 */
final class Bank {
  /** The invariant of a bank; {@code since} is the operation that establishes it. */
  record Terms(Set<String> accounts, long total, OperationRecord since) {}

  final String key;

  final List<OperationRecord> reads = new ArrayList<>();

  /** The acknowledged transfers, doomed or not. */
  final List<OperationRecord> transfers = new ArrayList<>();

  /** Null if the accounts and the total are not known. */
  final @Nullable Terms terms;

  private final long finalPhase;
  private final List<OperationRecord> opens = new ArrayList<>();
  private final Set<String> transferAccounts = new HashSet<>();
  private final Map<String, OperationRecord> openInSession = new HashMap<>();
  private @Nullable OperationRecord openSince;

  /** Whether some transfer does not name its accounts as {@code from} and {@code to}. */
  private boolean opaqueTransfers;

  Bank(String key, List<OperationRecord> operations, OptionalLong total, long finalPhase) {
    this.key = key;
    this.finalPhase = finalPhase;
    operations.forEach(this::accept);
    this.terms = opened() ? fromOpening() : fromFirstRead(total);
  }

  private void accept(OperationRecord operation) {
    boolean ok = operation.ok();
    Entry invoke = operation.invoke();
    switch (invoke.f()) {
      case "open" -> opens.add(operation);
      case "read" -> reads.addAll(ok ? List.of(operation) : List.of());
      case "transfer" -> {
        transfers.addAll(ok ? List.of(operation) : List.of());
        for (String side : List.of("from", "to")) {
          Object account = invoke.value() instanceof Map<?, ?> map ? map.get(side) : null;
          opaqueTransfers |= account == null;
          transferAccounts.add(String.valueOf(account));
        }
      }
      default -> throw HistoryException.unknown(invoke, "a bank supports open, transfer and read");
    }
    if (ok && (!invoke.f().equals("read") || !amounts(operation).isEmpty())) {
      openSince = openSince == null ? operation : earlier(openSince, operation);
      String session = operation.session();
      if (session != null) {
        openInSession.merge(session, operation, Bank::earlier);
      }
    }
  }

  private static OperationRecord earlier(OperationRecord one, OperationRecord other) {
    return one.returnIndex() <= other.returnIndex() ? one : other;
  }

  /** The balances of a read; none if it is malformed, which the checker reports. */
  private static Map<String, Long> amounts(OperationRecord read) {
    try {
      return Balances.of(read).amounts();
    } catch (HistoryException | ArithmeticException malformed) {
      return Map.of();
    }
  }

  private @Nullable Terms fromFirstRead(OptionalLong total) {
    return reads.stream()
        .filter(read -> !amounts(read).isEmpty())
        .reduce(Bank::earlier)
        .map(read ->
            new Terms(amounts(read).keySet(), total.orElseGet(() -> Balances.of(read).sum()), read))
        .orElse(null);
  }

  private @Nullable Terms fromOpening() {
    for (OperationRecord open : opens) {
      if (open.ok()) {
        return termsOf(open);
      }
    }
    List<Terms> possible =
        opens.stream().filter(open -> !open.failed()).map(Bank::termsOf).toList();
    long different =
        possible.stream().map(each -> List.of(each.accounts(), each.total())).distinct().count();
    return different == 1 ? possible.getLast() : null;
  }

  private static Terms termsOf(OperationRecord opening) {
    Entry open = opening.invoke();
    if (!(Values.map(open).get("accounts") instanceof List<?> names) || names.isEmpty()) {
      throw HistoryException.at(open, "the field accounts of an open must be a non-empty list");
    }
    Set<String> accounts = new LinkedHashSet<>();
    names.forEach(name -> accounts.add(String.valueOf(name)));
    long balance = Values.number(open, "balance");
    return new Terms(accounts, Math.multiplyExact(balance, accounts.size()), opening);
  }

  /** Whether the history has an {@code open} operation. */
  boolean opened() {
    return !opens.isEmpty();
  }

  /** An operation after which this read must find the bank open; null if there is none. */
  @Nullable OperationRecord knownOpenBefore(OperationRecord read) {
    long begin = read.invokeIndex();
    String session = read.session();
    OperationRecord proof =
        session == null || begin > finalPhase ? openSince : openInSession.get(session);
    return proof != null && proof.returnIndex() < begin ? proof : null;
  }

  /**
   * The accounts of a read that cannot exist. The first read may have left out empty accounts, so
   * without an opening these are the new ones that hold money although no transfer names them.
   */
  Set<String> unexpected(Balances shown) {
    Set<String> unexpected = new TreeSet<>();
    for (var each : shown.amounts().entrySet()) {
      String account = each.getKey();
      boolean explained =
          each.getValue() == 0 || opaqueTransfers || transferAccounts.contains(account);
      if (terms != null && !terms.accounts().contains(account) && (opened() || !explained)) {
        unexpected.add(account);
      }
    }
    return unexpected;
  }
}
