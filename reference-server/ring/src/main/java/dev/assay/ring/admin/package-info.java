/** Blocking admin operations on a ring: create it, read its view, add and remove ensembles. */
@NullMarked
package dev.assay.ring.admin;

import org.jspecify.annotations.NullMarked;
