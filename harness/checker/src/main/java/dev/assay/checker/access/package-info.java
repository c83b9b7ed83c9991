/**
 * Checks access control on nodes that each belong to one user.
 *
 * <p>A node's <em>owner</em> is the user whose name ends its key; each process in the history is
 * one user. To <em>pry</em> is to try to access another user's node.
 */
@NullMarked
package dev.assay.checker.access;

import org.jspecify.annotations.NullMarked;
