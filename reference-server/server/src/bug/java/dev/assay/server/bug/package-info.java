/**
 * Seeded bugs: defects of real coordination servers, built in as switches (off by default) to show
 * that the harness catches them.
 */
@NullMarked
package dev.assay.server.bug;

import org.jspecify.annotations.NullMarked;
