/**
 * The real kernel's side of the virtual hosting: ptrace, seccomp, namespaces and the replacement
 * vDSO, for x86-64 Linux. It emulates nothing.
 */
@NullMarked
package dev.assay.virtual.linux;

import org.jspecify.annotations.NullMarked;
