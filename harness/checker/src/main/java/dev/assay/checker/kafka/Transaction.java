package dev.assay.checker.kafka;

import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.OperationRecord;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** One client operation, with its keys and messages resolved. */
final class Transaction {
  /** Its position among the client operations, in the order of invocation. */
  final int id;

  final EntryType outcome;
  final List<Message> sent = new ArrayList<>();
  final List<Message> polled = new ArrayList<>();

  /** The keys that were rebalanced during it; for assign and subscribe, the new keys. */
  final Set<String> keys = new HashSet<>();

  /** For an assign that sets positions: the offset at which each key is polled next. */
  final Map<String, Long> seeks = new HashMap<>();

  /** Whether it ended ok with a poll whose result was not recorded. */
  boolean blind;

  private final List<OperationRecord> operations;

  Transaction(List<OperationRecord> operations, int id) {
    this.operations = operations;
    this.id = id;
    this.outcome = operation().outcome();
  }

  OperationRecord operation() {
    return operations.get(id);
  }

  /** Its last line, which may hold results even if its outcome is unknown. */
  long index() {
    return operation().lastEntry().index();
  }

  boolean ok() {
    return outcome == EntryType.OK;
  }

  boolean committed() {
    return ok() || (outcome == EntryType.INFO && sent.stream().anyMatch(each -> each.delivered));
  }

  /** Whether it ended ok before the other one began. */
  boolean precedes(Transaction other) {
    return ok() && id < other.id && operation().returnIndex() < other.operation().invokeIndex();
  }
}
