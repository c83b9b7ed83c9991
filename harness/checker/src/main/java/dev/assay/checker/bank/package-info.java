/**
 * Checks that transfers between accounts are atomic: each is one transaction of several changes,
 * and no read sees part of it. Based on Jepsen's {@code bank}.
 *
 * <p>A bank is <em>opened</em> with <em>accounts</em> that all start with the same
 * <em>balance</em>. A <em>transfer</em> moves money between two accounts and preserves the
 * <em>total</em>. A <em>doomed</em> transfer includes an unsatisfiable condition and must be
 * refused as a whole.
 */
@NullMarked
package dev.assay.checker.bank;

import org.jspecify.annotations.NullMarked;
