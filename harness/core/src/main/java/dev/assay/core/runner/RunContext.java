package dev.assay.core.runner;

import dev.assay.core.view.ClusterView;

/** The components that all phases of a run share. */
record RunContext(
    Runner.RunParts parts,
    RunnerSettings settings,
    RunnerOptions options,
    RunnerTasks turns,
    Journal journal,
    ClusterView view,
    StatusWatch watch,
    WorkloadTracker tracker) {}
