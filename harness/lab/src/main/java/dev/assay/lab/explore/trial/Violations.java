package dev.assay.lab.explore.trial;

import java.util.List;

/**
 * All violations of one trial, as waivers see them.
 *
 * @param classes each as {@code guarantee: anomaly}
 * @param exited whether a node exited with a message
 * @param waived whether all were waived when the trial ran. The numbers of findings depend only on
 *     this, so a search can be resumed with other waivers
 */
public record Violations(String workload, List<String> classes, boolean exited, boolean waived) {}
