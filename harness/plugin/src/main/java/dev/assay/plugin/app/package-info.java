/**
 * The API for testing Java code that uses a lock, an election or a cache. Your class implements the
 * interface of each job that it does, and has a constructor that takes {@link
 * dev.assay.plugin.app.Servers}. Assay creates one instance in each client's JVM, and keeps it for
 * the life of that JVM.
 *
 * <p>All calls for one hold come from one thread. A method that throws has an unknown outcome. What
 * the code prints goes into the report. The package below this one is internal.
 */
@NullMarked
package dev.assay.plugin.app;

import org.jspecify.annotations.NullMarked;
