/**
 * Systems in Java whose clients block. {@link dev.assay.plugin.system.OwnSystem} is the adapter of
 * a user's {@link dev.assay.plugin.OwnServer}; built-in systems extend {@link
 * dev.assay.plugin.system.InstalledSystem} or {@link dev.assay.plugin.system.ProtocolSystem}. This
 * package is internal.
 */
@NullMarked
package dev.assay.plugin.system;

import org.jspecify.annotations.NullMarked;
