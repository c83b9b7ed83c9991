/**
 * Faults of a cluster that runs already, by commands that its user names: {@link
 * dev.assay.cluster.command.FaultCommands} holds them, {@link
 * dev.assay.cluster.command.CommandChecks} checks them before the first fault, and {@link
 * dev.assay.cluster.command.CommandFaults} runs and proves them.
 */
@NullMarked
package dev.assay.cluster.command;

import org.jspecify.annotations.NullMarked;
