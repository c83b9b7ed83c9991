/**
 * Faults for an already running cluster, injected by the user's shell commands. {@link
 * dev.assay.cluster.command.FaultCommands} holds the commands, {@link
 * dev.assay.cluster.command.CommandChecks} checks them before the first fault, and {@link
 * dev.assay.cluster.command.CommandFaults} runs and proves them.
 */
@NullMarked
package dev.assay.cluster.command;

import org.jspecify.annotations.NullMarked;
