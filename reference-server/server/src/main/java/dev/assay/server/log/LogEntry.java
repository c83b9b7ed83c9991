package dev.assay.server.log;

/** An entry of the replicated history: its zxid, and a payload that is opaque to the log. */
public record LogEntry(long zxid, byte[] payload) {}
