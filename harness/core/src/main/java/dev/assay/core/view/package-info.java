/**
 * What a run knows about its nodes: who leads, who is down, and which nodes the active faults leave
 * connected. Everything here is confined to the driver.
 *
 * <p>Every status query goes through {@code ClusterView}. {@code StatusWatch} polls throughout the
 * run, and {@code Elections} at each message between nodes.
 */
@NullMarked
package dev.assay.core.view;

import org.jspecify.annotations.NullMarked;
