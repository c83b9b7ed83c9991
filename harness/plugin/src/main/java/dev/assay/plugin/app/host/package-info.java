/**
 * The client program that runs a user's class. It shares a class path with that class, and starts
 * once for each client and trial. So it uses only the API and Jackson's streaming parser.
 */
@NullMarked
package dev.assay.plugin.app.host;

import org.jspecify.annotations.NullMarked;
