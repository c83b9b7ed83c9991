/** The commands that operate the reference server. They run on the harness's class path. */
@NullMarked
package dev.assay.commands;

import org.jspecify.annotations.NullMarked;
