/** An example server, and the plugin through which Assay tests it. */
@NullMarked
package own;

import org.jspecify.annotations.NullMarked;
