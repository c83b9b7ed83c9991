/** A workload that was compiled against 71ee1c8d. */
@NullMarked
package released.workload;

import org.jspecify.annotations.NullMarked;
