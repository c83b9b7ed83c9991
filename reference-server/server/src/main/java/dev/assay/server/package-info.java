/**
 * The reference coordination server. The core (every package but {@code runtime} and {@code wire})
 * is single-threaded and pure: its input is {@link dev.assay.server.env.Event}, and it acts only
 * through {@link dev.assay.server.env.Env}.
 */
@NullMarked
package dev.assay.server;

import org.jspecify.annotations.NullMarked;
