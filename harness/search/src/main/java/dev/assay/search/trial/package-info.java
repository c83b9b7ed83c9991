/**
 * The values that all parts of the search share. A {@code Trial} is a fault plan with its workload
 * and cluster, a {@code Job} says why it is run, and an {@code Outcome} has its verdict and its
 * {@code Feedback}. A {@code Generator} proposes jobs for a {@code Target}. This package depends on
 * no other package of the search.
 */
@NullMarked
package dev.assay.search.trial;

import org.jspecify.annotations.NullMarked;
