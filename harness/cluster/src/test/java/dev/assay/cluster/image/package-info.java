/** Tests of what images are told and asked, without an engine. */
@NullMarked
package dev.assay.cluster.image;

import org.jspecify.annotations.NullMarked;
