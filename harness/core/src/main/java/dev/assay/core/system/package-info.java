/**
 * The system under test, as the engine and the clusters see it. Every way to attach a system is a
 * {@link SystemProvider}, which returns a {@link SystemDefinition}. This package is internal; the
 * public {@code SystemUnderTest} reaches it through {@link SystemAdapter}.
 */
@NullMarked
package dev.assay.core.system;

import org.jspecify.annotations.NullMarked;
