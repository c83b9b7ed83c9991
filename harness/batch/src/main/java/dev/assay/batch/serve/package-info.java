/** The server behind {@code assay serve}: a folder of results, for a browser on this machine. */
@NullMarked
package dev.assay.batch.serve;

import org.jspecify.annotations.NullMarked;
