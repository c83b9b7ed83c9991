/**
 * The emulated network: TCP, UDP and Unix sockets, and the links between hosts with their faults.
 * No real socket carries any of it.
 */
@NullMarked
package dev.assay.virtual.net;

import org.jspecify.annotations.NullMarked;
