package dev.assay.core.fault;

import java.util.Map;

/**
 * A request to the nemesis.
 *
 * @param kind the command-line name, with the group of nodes if that is not the main one
 * @param parameters those of the kind, such as {@code delayMillis}
 */
public record Injection(int id, String kind, Aim aim, Map<String, Object> parameters) {}
