/**
 * Link faults between nodes that have their own network namespaces, whether containers or
 * processes. Packet rules at the receiving end drop, reject or queue packets. Probes from inside
 * the namespaces and the rules' counters prove each fault.
 */
@NullMarked
package dev.assay.cluster.packet;

import org.jspecify.annotations.NullMarked;
