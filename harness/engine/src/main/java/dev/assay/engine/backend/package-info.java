/**
 * The environments in which nodes run. A {@link dev.assay.engine.Backend} declares the faults that
 * it supports and opens a {@link dev.assay.engine.backend.Stage}: the cluster and the driver of one
 * run. A new backend is one class and one line in {@link dev.assay.engine.backend.Backends}.
 */
@NullMarked
package dev.assay.engine.backend;

import org.jspecify.annotations.NullMarked;
