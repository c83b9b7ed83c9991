/** A replicated map of registers and sets on MicroRaft. {@link raft.Server} starts one node. */
@NullMarked
package raft;

import org.jspecify.annotations.NullMarked;
