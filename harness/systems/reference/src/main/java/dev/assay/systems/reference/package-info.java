/** The reference server as a system under test, accessed with ZooKeeper's official client. */
@NullMarked
package dev.assay.systems.reference;

import org.jspecify.annotations.NullMarked;
