/**
 * Reads the assertions that nodes write in the format of Antithesis' SDKs. {@code AssertionFile}
 * follows one node's file, {@code SdkLine} parses a line, and {@code AssertionPoller} looks for new
 * lines on real time.
 */
@NullMarked
package dev.assay.cluster.assertion;

import org.jspecify.annotations.NullMarked;
