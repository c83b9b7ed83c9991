/**
 * What a run knows about its nodes: who leads, who is down, and which nodes the active faults leave
 * connected. Everything here is confined to the driver.
 */
@NullMarked
package dev.assay.core.view;

import org.jspecify.annotations.NullMarked;
