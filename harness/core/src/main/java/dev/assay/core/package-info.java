/**
 * The test runner and its interfaces. {@code spi} has the extension points (driver, client,
 * coordination operations, workload, cluster, system), {@code fault} has faults as plain data, and
 * {@code run} describes a run and its files.
 */
@NullMarked
package dev.assay.core;

import org.jspecify.annotations.NullMarked;
