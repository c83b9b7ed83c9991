/**
 * Faults as plain data. A <em>planned fault</em> is an entry of the plan that is drawn from the
 * seed before the run; a <em>fault action</em> is the request to a cluster once the targets are
 * known; <em>evidence</em> is the result of probing that action.
 */
@NullMarked
package dev.assay.core.fault;

import org.jspecify.annotations.NullMarked;
