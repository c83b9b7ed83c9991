/** Sessions at ensembles, for routers and admin commands. */
@NullMarked
package dev.assay.ring.link;

import org.jspecify.annotations.NullMarked;
