/**
 * Faults as plain data. A <em>planned fault</em> is the stored form of a fault's two steps; an
 * <em>injection</em> is the request to the nemesis once the nodes are known; a <em>fault
 * action</em> is its request to a cluster; <em>evidence</em> is the result of probing that action.
 */
@NullMarked
package dev.assay.core.fault;

import org.jspecify.annotations.NullMarked;
