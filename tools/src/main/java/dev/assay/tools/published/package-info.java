/**
 * Reproduces published ZooKeeper bugs. Each has a scripted fault schedule and a <em>signature</em>
 * that distinguishes it from other failures. The affected release must show the signature, and the
 * fixed release must be valid under the same schedule.
 */
@NullMarked
package dev.assay.tools.published;

import org.jspecify.annotations.NullMarked;
