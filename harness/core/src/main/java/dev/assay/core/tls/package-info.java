/** TLS for Assay's own clients, and the certificates of the servers that it secures. */
@NullMarked
package dev.assay.core.tls;

import org.jspecify.annotations.NullMarked;
