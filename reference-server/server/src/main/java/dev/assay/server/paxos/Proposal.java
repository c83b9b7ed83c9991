package dev.assay.server.paxos;

/** A value with its proposal number. */
record Proposal<V>(long number, V value) {}
