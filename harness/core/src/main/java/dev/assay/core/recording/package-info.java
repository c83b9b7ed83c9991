/**
 * Records what the nodes do by themselves: their events, and the times of their log lines. Unlike
 * the runner, this code uses files and other threads.
 */
@NullMarked
package dev.assay.core.recording;

import org.jspecify.annotations.NullMarked;
