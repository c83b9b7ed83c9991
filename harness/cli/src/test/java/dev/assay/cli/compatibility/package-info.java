/**
 * Tests the exit codes, and that data stored by earlier releases still opens. That data is in
 * {@code src/test/resources/compatibility/stored}.
 */
@NullMarked
package dev.assay.cli.compatibility;

import org.jspecify.annotations.NullMarked;
