/** A user's code that depends on the API which the release 1.1.0 added. */
@NullMarked
package released.crashes;

import org.jspecify.annotations.NullMarked;
