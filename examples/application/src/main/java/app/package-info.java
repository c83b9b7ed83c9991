/** A service that coordinates through ZooKeeper. */
@NullMarked
package app;

import org.jspecify.annotations.NullMarked;
