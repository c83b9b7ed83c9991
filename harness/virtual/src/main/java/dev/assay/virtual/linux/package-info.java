/**
 * The real kernel's side of the virtual hosting: ptrace, seccomp, namespaces and the replacement
 * vDSO, for x86-64 Linux. It emulates nothing.
 *
 * <p>A stopped process is made to create the namespaces and start the programs ({@code Puppet},
 * {@code Nursery}), so no helper binary is needed.
 */
@NullMarked
package dev.assay.virtual.linux;

import org.jspecify.annotations.NullMarked;
