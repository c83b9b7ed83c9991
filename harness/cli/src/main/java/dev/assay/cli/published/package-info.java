/**
 * The command {@code bugs published}: bugs that ZooKeeper's project has published and mended, found
 * again on its releases. Each has a <em>drill</em>, a written plan of faults that is worked off in
 * steps, and a <em>signature</em>, which tells it from every other failure. The release that has
 * the bug must show the signature, and the one that mends it must be valid under the same drill.
 */
@NullMarked
package dev.assay.cli.published;

import org.jspecify.annotations.NullMarked;
