/** A user's code that depends on the API which the release 1e6fade6 added. */
@NullMarked
package released.additions;

import org.jspecify.annotations.NullMarked;
