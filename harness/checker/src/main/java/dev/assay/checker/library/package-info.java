/** A minimal checker API for programs that hold their own history in memory. */
@NullMarked
package dev.assay.checker.library;

import org.jspecify.annotations.NullMarked;
