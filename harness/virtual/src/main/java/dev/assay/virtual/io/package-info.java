/**
 * The emulated files that can make a thread wait: pipes, counters, timers and epoll. They are plain
 * objects on the driver's thread, and know nothing of processes.
 */
@NullMarked
package dev.assay.virtual.io;

import org.jspecify.annotations.NullMarked;
