/** Commands that start or prepare runs: run, suite, explore, simulate, try, doctor, init. */
@NullMarked
package dev.assay.cli.run;

import org.jspecify.annotations.NullMarked;
