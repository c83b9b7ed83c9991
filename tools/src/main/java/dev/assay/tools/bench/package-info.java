/** Benchmarks of the checkers, the runner, the simulator and servers. */
@NullMarked
package dev.assay.tools.bench;

import org.jspecify.annotations.NullMarked;
