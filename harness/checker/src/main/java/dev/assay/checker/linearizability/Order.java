package dev.assay.checker.linearizability;

/** The ordering constraints that a legal order must respect. */
enum Order {
  /** Linearizability: an operation precedes all those invoked after it completed. */
  REAL_TIME,
  /**
   * ZooKeeper's guarantee. Each session's operations keep their order, and a write follows
   * everything that completed before its invocation. A read may be stale: it may miss writes that
   * other sessions completed earlier.
   */
  SESSION
}
