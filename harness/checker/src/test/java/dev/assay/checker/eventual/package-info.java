/** Tests of the checkers for systems that are not linearizable. */
@NullMarked
package dev.assay.checker.eventual;

import org.jspecify.annotations.NullMarked;
