/** A user's code that depends on the API which the release 1.0.0 added. */
@NullMarked
package released.actions;

import org.jspecify.annotations.NullMarked;
