package dev.assay.core.spi;

import org.jspecify.annotations.Nullable;

/**
 * An operation that a generator asks a client to perform.
 *
 * @param f the function: {@code read}, {@code write}, {@code cas}, {@code add}, ...
 * @param key the target object, if there are several
 * @param value the argument, as in a history entry
 */
public record Operation(String f, @Nullable String key, @Nullable Object value) {}
