/**
 * The history of a run: requests and responses, in the order in which one observer saw them.
 *
 * <p>An <em>entry</em> is one line. An <em>operation</em> is an <em>invocation</em> and its
 * <em>completion</em>: {@code ok} (it happened), {@code fail} (it did not) or {@code info}
 * (unknown). An <em>event</em> is an entry that is part of no operation. A <em>hint</em> is an
 * order that the server reported; no checker relies on it for an invalid verdict.
 */
@NullMarked
package dev.assay.checker.history;

import org.jspecify.annotations.NullMarked;
