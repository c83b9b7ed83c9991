/**
 * The system under test, as the engine and the clusters see it. Every way to attach a system is a
 * {@link SystemProvider}, which returns a {@link SystemDefinition}. This package is internal,
 * except for the optional interfaces of a {@code SystemUnderTest}, which {@link SystemAdapter}
 * lists.
 *
 * <p>A {@code SystemDefinition} has the {@code Clients}, and one {@code ServerDefinition} per group
 * of nodes, with its {@code Launcher}, {@code StatusProbe}, {@code Claims} and optional {@code
 * Abilities}. A {@code Topology} lists the groups, which start in order. Each system has its own
 * class loader ({@code SharedClasses}), because client libraries need conflicting dependencies.
 */
@NullMarked
package dev.assay.core.system;

import org.jspecify.annotations.NullMarked;
