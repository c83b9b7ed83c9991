package dev.assay.server.tree;

import dev.assay.server.client.WatchType;

/**
 * An event that may fire watches, with the ACL that decides who is notified. A deletion is listed
 * once, and fires both data and child watches.
 */
public record Change(WatchType type, String path, Acl acl) {}
