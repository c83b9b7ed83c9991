/**
 * Runs the tests of a built-in client over both of its transports. This folder is not a module: the
 * profile {@code transports} compiles it with the tests of each system.
 */
@NullMarked
package dev.assay.systems.transports;

import org.jspecify.annotations.NullMarked;
