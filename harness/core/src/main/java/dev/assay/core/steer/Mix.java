package dev.assay.core.steer;

/** What the clients send, apart from the writes that a cue asks for. */
public enum Mix {
  /** The workload's own operations. */
  USUAL,
  IDLE,
  READONLY,
  /** Only writes, as fast as the rate's unused share allows. */
  BURST
}
