/**
 * Consistent copies of a reference server's data.
 *
 * <p>Backup and restore work on files and never contact a server. They need access to the data
 * directory, and give clients no way around ACLs. A <em>backup</em> is a folder with the newest
 * snapshot, the log segments, and a <em>manifest</em> of their sizes and checksums.
 */
@NullMarked
package dev.assay.cli.backup;

import org.jspecify.annotations.NullMarked;
