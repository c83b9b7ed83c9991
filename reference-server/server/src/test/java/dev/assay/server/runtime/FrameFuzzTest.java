package dev.assay.server.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.server.wire.ClientCodec;
import dev.assay.server.wire.Decoded;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.handler.codec.CorruptedFrameException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.apache.jute.BinaryOutputArchive;
import org.apache.jute.Record;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.proto.AddWatchRequest;
import org.apache.zookeeper.proto.AuthPacket;
import org.apache.zookeeper.proto.CheckVersionRequest;
import org.apache.zookeeper.proto.ConnectRequest;
import org.apache.zookeeper.proto.CreateRequest;
import org.apache.zookeeper.proto.CreateTTLRequest;
import org.apache.zookeeper.proto.DeleteRequest;
import org.apache.zookeeper.proto.GetDataRequest;
import org.apache.zookeeper.proto.MultiHeader;
import org.apache.zookeeper.proto.ReconfigRequest;
import org.apache.zookeeper.proto.RemoveWatchesRequest;
import org.apache.zookeeper.proto.RequestHeader;
import org.apache.zookeeper.proto.SetACLRequest;
import org.apache.zookeeper.proto.SetDataRequest;
import org.apache.zookeeper.proto.SetWatches2;
import org.apache.zookeeper.proto.SyncRequest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Damaged frames of clients: each is a request, is refused, or ends its connection. {@code
 * -Dassay.frames=1000000} tries as many.
 */
@Timeout(600)
final class FrameFuzzTest {
  private static final long SEED = Long.getLong("assay.seed", 20260301);
  private static final int FRAMES = Integer.getInteger("assay.frames", 50_000);
  private static final int FRAMES_OF_A_CONNECTION = 16;
  private static final int[] ODD = {-1, 0, 1, Integer.MAX_VALUE, Integer.MIN_VALUE, 1 << 20, 255};

  private final SplittableRandom random = new SplittableRandom(SEED);
  private final List<byte[]> samples = samples();
  private final UnpooledByteBufAllocator memory = new UnpooledByteBufAllocator(false);
  private int requests;
  private int refused;
  private int ended;

  @Test
  void everyDamagedFrameIsDecodedOrEndsItsConnection() {
    System.out.println("FrameFuzzTest seed " + SEED + ", " + FRAMES + " frames");
    for (int tried = 0; tried < FRAMES; tried += FRAMES_OF_A_CONNECTION) {
      connection();
      assertThat(memory.metric().usedHeapMemory()).as("after %d frames", tried).isZero();
    }
    assertThat(requests).isGreaterThan(FRAMES / 10);
    assertThat(refused).isGreaterThan(FRAMES / 50);
    assertThat(ended).isPositive();
  }

  private void connection() {
    Inbox in = new Inbox(memory);
    ClientCodec codec = new ClientCodec();
    byte[] connect = random.nextInt(4) == 0 ? mutated(samples.getFirst()) : samples.getFirst();
    boolean open = take(in, codec, framed(connect, connect.length));
    for (int i = 0; i < FRAMES_OF_A_CONNECTION && open; i++) {
      byte[] frame = mutated(samples.get(random.nextInt(samples.size())));
      int length = random.nextInt(50) == 0 ? odd() : frame.length;
      open = take(in, codec, framed(frame, length));
    }
    in.close();
  }

  /** In pieces, as TCP likes; false when the connection ends. */
  private boolean take(Inbox in, ClientCodec codec, byte[] bytes) {
    int cut = random.nextInt(bytes.length + 1);
    try {
      return take(in, codec, buffer(bytes, 0, cut))
          && take(in, codec, buffer(bytes, cut, bytes.length - cut));
    } catch (CorruptedFrameException tooLong) {
      ended++;
      return false;
    }
  }

  private boolean take(Inbox in, ClientCodec codec, ByteBuf piece) {
    in.add(piece);
    int most = ClientCodec.MAX_FRAME_BYTES;
    for (byte[] frame = in.next(most); frame != null; frame = in.next(most)) {
      if (codec.decode(frame) instanceof Decoded.Malformed) {
        refused++;
        return false;
      }
      requests++;
    }
    in.keepRest();
    return true;
  }

  private ByteBuf buffer(byte[] bytes, int from, int length) {
    return memory.heapBuffer(Math.max(1, length)).writeBytes(bytes, from, length);
  }

  private static byte[] framed(byte[] frame, int length) {
    return ByteBuffer.allocate(Integer.BYTES + frame.length).putInt(length).put(frame).array();
  }

  private int odd() {
    return ODD[random.nextInt(ODD.length)];
  }

  private byte[] mutated(byte[] sample) {
    byte[] bytes = sample.clone();
    for (int changes = random.nextInt(4); changes >= 0; changes--) {
      switch (random.nextInt(5)) {
        case 0 -> bytes = Arrays.copyOf(bytes, random.nextInt(2 * bytes.length + 1));
        case 1 -> {
          byte[] other = samples.get(random.nextInt(samples.size()));
          int length = random.nextInt(Math.min(bytes.length, other.length) + 1);
          System.arraycopy(other, other.length - length, bytes, bytes.length - length, length);
        }
        case 2 -> {
          if (bytes.length >= Integer.BYTES) {
            int at = random.nextInt(bytes.length - Integer.BYTES + 1);
            ByteBuffer.wrap(bytes).putInt(at, odd());
          }
        }
        default -> {
          if (bytes.length > 0) {
            bytes[random.nextInt(bytes.length)] ^= (byte) (1 << random.nextInt(8));
          }
        }
      }
    }
    return bytes;
  }

  /** One whole frame of each form; the first one opens a session. */
  private static List<byte[]> samples() {
    List<ACL> acl = List.of(new ACL(31, new Id("world", "anyone")));
    byte[] data = new byte[40];
    List<byte[]> samples = new ArrayList<>();
    samples.add(bytes(new ConnectRequest(0, 0, 10_000, 0, new byte[16], false)));
    CreateRequest create = new CreateRequest("/a", data, acl, 0);
    for (int type : new int[] {1, 15, 19}) {
      samples.add(request(type, create));
    }
    samples.add(request(2, new DeleteRequest("/a", 3)));
    for (int type : new int[] {3, 4, 8, 12, 6, 104, 103}) {
      samples.add(request(type, new GetDataRequest("/a", true)));
    }
    samples.add(request(5, new SetDataRequest("/a", data, -1)));
    samples.add(request(7, new SetACLRequest("/a", acl, -1)));
    samples.add(request(9, new SyncRequest("/a")));
    samples.add(request(13, new CheckVersionRequest("/a", 1)));
    samples.add(
        request(
            14,
            new MultiHeader(1, false, -1),
            create,
            new MultiHeader(5, false, -1),
            new SetDataRequest("/a", data, -1),
            new MultiHeader(-1, true, -1)));
    samples.add(
        request(
            22,
            new MultiHeader(4, false, -1),
            new GetDataRequest("/a", false),
            new MultiHeader(-1, true, -1)));
    samples.addAll(others(acl, data));
    return samples;
  }

  private static List<byte[]> others(List<ACL> acl, byte[] data) {
    List<String> paths = List.of("/a", "/b/c");
    List<byte[]> samples = new ArrayList<>();
    samples.add(request(16, new ReconfigRequest("a", "b", "c", 1)));
    samples.add(request(17, new RemoveWatchesRequest("/a", 1)));
    samples.add(request(18, new RemoveWatchesRequest("/a", 3)));
    samples.add(request(21, new CreateTTLRequest("/a", data, acl, 5, 1_000)));
    samples.add(request(100, new AuthPacket(0, "digest", data)));
    samples.add(request(101, new SetWatches2(7, paths, paths, paths, paths, paths)));
    samples.add(request(105, new SetWatches2(7, paths, paths, paths, paths, paths)));
    samples.add(request(106, new AddWatchRequest("/a", 1)));
    samples.add(request(107));
    samples.add(request(11));
    return samples;
  }

  private static byte[] request(int type, Record... records) {
    List<Record> all = new ArrayList<>();
    all.add(new RequestHeader(1, type));
    all.addAll(List.of(records));
    return bytes(all.toArray(Record[]::new));
  }

  private static byte[] bytes(Record... records) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try {
      for (Record record : records) {
        record.serialize(BinaryOutputArchive.getArchive(bytes), "record");
      }
    } catch (IOException e) {
      throw new IllegalStateException("writing to memory failed", e);
    }
    return bytes.toByteArray();
  }
}
