/**
 * Connects the reference server to the harness, which finds {@link SimulatorBackend} and {@link
 * ReferenceExtension} through the service loader.
 */
@NullMarked
package dev.assay.testbed;

import org.jspecify.annotations.NullMarked;
