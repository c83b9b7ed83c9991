/** A replicated map of registers and sets on MicroRaft. {@link raft.Server} starts one node. */
package raft;
