/**
 * Assigns paths to ensembles by consistent hashing. Pure: the same view gives the same owners in
 * every process and release, in whatever order the ensembles joined.
 *
 * <p>A <em>key</em> is a path's first component; its whole subtree has one owner. The <em>ring</em>
 * is the circle of 64-bit numbers. A <em>virtual node</em> is a point on it, whose ensemble owns
 * the keys that hash between the previous point and this one. A <em>share</em> is a fraction of the
 * ring; a <em>view</em> is a versioned list of ensembles.
 */
@NullMarked
package dev.assay.ring.view;

import org.jspecify.annotations.NullMarked;
