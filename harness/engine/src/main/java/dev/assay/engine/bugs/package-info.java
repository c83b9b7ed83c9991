/** The run that exposes each seeded bug, and the negative controls. */
@NullMarked
package dev.assay.engine.bugs;

import org.jspecify.annotations.NullMarked;
