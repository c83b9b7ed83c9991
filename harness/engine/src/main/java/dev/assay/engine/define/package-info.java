/**
 * Translates options and recorded runs into test definitions. Names are resolved here, so the code
 * that executes a run looks nothing up.
 */
@NullMarked
package dev.assay.engine.define;

import org.jspecify.annotations.NullMarked;
