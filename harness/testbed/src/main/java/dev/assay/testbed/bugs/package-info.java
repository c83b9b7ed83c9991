/** The run that exposes each seeded bug, and the negative controls. */
@NullMarked
package dev.assay.testbed.bugs;

import org.jspecify.annotations.NullMarked;
