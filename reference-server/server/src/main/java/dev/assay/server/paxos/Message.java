package dev.assay.server.paxos;

import dev.assay.server.bytes.ByteReader;
import dev.assay.server.bytes.ByteWriter;
import java.util.ArrayList;
import java.util.List;

/**
 * A message between a leader and a node that has promised its number. The link is FIFO and belongs
 * to that number, so later messages do not repeat it.
 */
sealed interface Message {
  /** From a node: its promise, its highest feature level, and its open accepted proposals. */
  record Promise(int node, long number, int level, List<Open> accepted) implements Message {
    public Promise {
      accepted = List.copyOf(accepted);
    }
  }

  /** A proposal accepted for a slot whose decision is unknown. */
  record Open(long slot, Proposal<byte[]> proposal) {}

  /** From the leader: values for the slots from {@code first} on, and the last chosen slot. */
  record Accept(long chosen, long first, List<byte[]> values) implements Message {
    public Accept {
      values = List.copyOf(values);
    }
  }

  /** From a node: it has accepted this range of slots, which may be empty. */
  record Accepted(long first, long last) implements Message {}

  /** From a node: requests this slot, or the next piece of the snapshot. */
  record Missing(long slot) implements Message {}

  /**
   * From the leader, if its log lacks the requested slot: a piece of a snapshot. {@code slot} is
   * the last one that the snapshot covers, and {@code position} is that of its last entry.
   */
  record Snapshot(long slot, long position, List<byte[]> chunks, boolean last) implements Message {
    public Snapshot {
      chunks = List.copyOf(chunks);
    }
  }

  /**
   * From the leader: a heartbeat. {@code last} is the last slot with a proposal. If {@code
   * established}, a node may serve once it knows all slots up to {@code chosen}.
   */
  record Ping(long round, long chosen, long last, boolean established) implements Message {}

  /** From a node: the answer to a ping. */
  record Pong(long round) implements Message {}

  /** From a node: a client's request. */
  record Submit(byte[] request) implements Message {}

  /** From a node: requests a quorum round. */
  record Barrier(long token) implements Message {}

  /** From the leader: the round is done; {@code chosen} covers all slots chosen before it. */
  record BarrierDone(long token, long chosen) implements Message {}

  /** From a node: an unreplicated message for the leader's application. */
  record Aside(byte[] message) implements Message {}

  /** Encodes the message; the type bytes differ from ZAB's. */
  default byte[] toBytes() {
    ByteWriter out = new ByteWriter();
    switch (this) {
      case Promise m -> {
        out.int8(101).int32(m.node).int64(m.number).int32(m.level).int32(m.accepted.size());
        m.accepted.forEach(open ->
            out.int64(open.slot).int64(open.proposal.number()).bytes(open.proposal.value()));
      }
      case Accept m -> write(out.int8(102).int64(m.chosen).int64(m.first), m.values);
      case Accepted m -> out.int8(103).int64(m.first).int64(m.last);
      case Missing m -> out.int8(104).int64(m.slot);
      case Snapshot m ->
          write(out.int8(105).int64(m.slot).int64(m.position).int8(m.last ? 1 : 0), m.chunks);
      case Ping m ->
          out.int8(106).int64(m.round).int64(m.chosen).int64(m.last).int8(m.established ? 1 : 0);
      case Pong m -> out.int8(107).int64(m.round);
      case Submit m -> out.int8(108).bytes(m.request);
      case Barrier m -> out.int8(109).int64(m.token);
      case BarrierDone m -> out.int8(110).int64(m.token).int64(m.chosen);
      case Aside m -> out.int8(111).bytes(m.message);
    }
    return out.toBytes();
  }

  private static void write(ByteWriter out, List<byte[]> values) {
    out.int32(values.size());
    values.forEach(out::bytes);
  }

  /** Throws {@link IllegalArgumentException} on malformed bytes. */
  static Message of(byte[] bytes) {
    ByteReader in = new ByteReader(bytes);
    int type = in.int8();
    Message message =
        switch (type) {
          case 101 -> new Promise(in.int32(), in.int64(), in.int32(), open(in));
          case 102 -> new Accept(in.int64(), in.int64(), values(in));
          case 103 -> new Accepted(in.int64(), in.int64());
          case 104 -> new Missing(in.int64());
          case 105 -> {
            long slot = in.int64();
            long position = in.int64();
            boolean last = in.int8() != 0;
            yield new Snapshot(slot, position, values(in), last);
          }
          case 106 -> new Ping(in.int64(), in.int64(), in.int64(), in.int8() != 0);
          case 107 -> new Pong(in.int64());
          case 108 -> new Submit(in.bytes());
          case 109 -> new Barrier(in.int64());
          case 110 -> new BarrierDone(in.int64(), in.int64());
          case 111 -> new Aside(in.bytes());
          default -> throw new IllegalArgumentException("unknown message type " + type);
        };
    in.expectEnd();
    return message;
  }

  private static List<byte[]> values(ByteReader in) {
    int count = in.count(4);
    List<byte[]> values = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      values.add(in.bytes());
    }
    return values;
  }

  private static List<Open> open(ByteReader in) {
    int count = in.count(20);
    List<Open> open = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      open.add(new Open(in.int64(), new Proposal<>(in.int64(), in.bytes())));
    }
    return open;
  }
}
