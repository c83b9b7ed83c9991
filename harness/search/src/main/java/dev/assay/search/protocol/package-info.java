/**
 * The generators that look for protocol bugs: chains and walks, which run many stretches on one
 * cluster, and mixed faults under concurrent clients. They use no corpus, because coverage of the
 * nodes' messages has not been shown to find a bug sooner.
 */
@NullMarked
package dev.assay.search.protocol;

import org.jspecify.annotations.NullMarked;
