/** Tests: good, bad and boundary histories. */
@NullMarked
package dev.assay.checker.run;

import org.jspecify.annotations.NullMarked;
