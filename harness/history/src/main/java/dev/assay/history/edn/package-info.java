/**
 * A reader for EDN, Clojure's data notation (github.com/edn-format/edn), as Jepsen and Knossos
 * write it: all of EDN, plus Clojure's ratios, namespaced maps, patterns and {@code ##Inf}.
 * Metadata ({@code ^}) is skipped.
 *
 * <p>Nil becomes {@link dev.assay.checker.history.Nil}; integers {@link Long} or {@link
 * java.math.BigInteger}; floats {@link Double} or {@link java.math.BigDecimal} (suffix M); vectors
 * and lists {@link java.util.List}; maps and sets {@link java.util.Map} and {@link java.util.Set},
 * in source order; the rest {@link dev.assay.history.edn.Edn} records.
 */
@NullMarked
package dev.assay.history.edn;

import org.jspecify.annotations.NullMarked;
