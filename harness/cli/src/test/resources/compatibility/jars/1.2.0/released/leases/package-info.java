/** A user's code that depends on the API which the release 1.2.0 added. */
@NullMarked
package released.leases;

import org.jspecify.annotations.NullMarked;
