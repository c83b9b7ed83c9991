/**
 * The history of a run: requests and responses, in the order in which one observer saw them.
 *
 * <p>An <em>entry</em> is one line. An <em>operation</em> is an <em>invocation</em> and its
 * <em>completion</em>: {@code ok} (it happened), {@code fail} (it did not) or {@code info}
 * (unknown). An <em>event</em> is an entry that is part of no operation. A <em>hint</em> is an
 * order that the server reported; no checker relies on it for an invalid verdict.
 *
 * <p>{@code LineScanner} parses common JSON and EDN lines directly from bytes, and leaves other
 * lines and errors to the full parser. Entries are packed into bytes ({@code PackedEntries}),
 * paired and indexed ({@code ReadHistory}), and decoded on access. Reading uses one thread, because
 * the JIT compiler occupies a second core.
 */
@NullMarked
package dev.assay.checker.history;

import org.jspecify.annotations.NullMarked;
