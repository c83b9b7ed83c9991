/**
 * Fault-injection runs as JUnit tests. A method with {@link dev.assay.junit.AssayTest} is one test
 * per seed. The run comes first: unless its verdict is valid, the test fails with the verdict's
 * explanation; otherwise the method can make further assertions.
 *
 * <p>The engine executes and checks runs as for {@code assay run}. This package only maps
 * attributes to requests, and verdicts to test outcomes.
 *
 * <p>A run is replayed by rerunning its test, because the command line cannot refer to the test's
 * server class.
 */
@NullMarked
package dev.assay.junit;

import org.jspecify.annotations.NullMarked;
