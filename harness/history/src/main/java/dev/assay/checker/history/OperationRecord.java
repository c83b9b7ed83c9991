package dev.assay.checker.history;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** An invocation and its completion, which is null (like {@code info}) if the history ends. */
public record OperationRecord(Entry invoke, @Nullable Entry completion) {
  /** {@code ok}, {@code fail}, or {@code info} if the outcome is unknown. */
  public EntryType outcome() {
    return completion == null ? EntryType.INFO : completion.type();
  }

  /** Whether it was acknowledged. */
  public boolean ok() {
    return outcome() == EntryType.OK;
  }

  /** Whether it definitely had no effect. */
  public boolean failed() {
    return outcome() == EntryType.FAIL;
  }

  /** Whether its outcome is unknown. */
  public boolean indeterminate() {
    return outcome() == EntryType.INFO;
  }

  /** The completion if it is {@code ok}; otherwise null. */
  public @Nullable Entry result() {
    return ok() ? completion : null;
  }

  /** The completion, or the invocation if there is none. */
  public Entry lastEntry() {
    return completion == null ? invoke : completion;
  }

  public String f() {
    return invoke.f();
  }

  public long invokeIndex() {
    return invoke.index();
  }

  /** The operation's id, or the index of its invocation if none was recorded. */
  public long id() {
    return invoke.op() >= 0 ? invoke.op() : invoke.index();
  }

  /** The session, if either line names one. */
  public @Nullable String session() {
    return completion != null && completion.session() != null
        ? completion.session()
        : invoke.session();
  }

  /** The node that the client was assigned to, if either line names one. */
  public @Nullable String node() {
    return completion != null && completion.node() != null ? completion.node() : invoke.node();
  }

  /** The node that handled the operation; null if unknown. Explanations name this node. */
  public @Nullable String server() {
    String stated = lastEntry().answeredBy();
    return stated == null ? node() : stated.isEmpty() ? null : stated;
  }

  /** The position of its completion, or {@link Long#MAX_VALUE} when it may still take effect. */
  public long returnIndex() {
    return completion == null || completion.type() == EntryType.INFO
        ? Long.MAX_VALUE
        : completion.index();
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof OperationRecord that
        && invoke.index() == that.invoke.index()
        && Objects.equals(invoke, that.invoke)
        && Objects.equals(completion, that.completion);
  }

  /** The index identifies an operation and is much cheaper to hash than its values. */
  @Override
  public int hashCode() {
    return Long.hashCode(invoke.index());
  }
}
