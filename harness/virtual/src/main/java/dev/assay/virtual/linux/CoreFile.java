package dev.assay.virtual.linux;

import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Writes a stopped process as an ELF core file, which {@code gdb} and {@code dlv} read. */
public final class CoreFile {
  private static final int PAGE = 4_096;
  private static final int CHUNK = 16 * PAGE;
  private static final int HEADER_BYTES = 64;
  private static final int SEGMENT_BYTES = 56;
  private static final int MOST_SEGMENTS = 65_000;

  /** A debugger reads a larger read-only mapping from its file. */
  private static final long LARGEST_COPY = 4 << 20;

  /** The address space that is read. Pages of zeros take no room in the file. */
  private static final long MOST_BYTES = 8L << 30;

  private static final int LOAD = 1;
  private static final int NOTES = 4;
  private static final int THREAD_STATUS = 1;
  private static final int FLOATING_POINT = 2;
  private static final int PROCESS_INFO = 3;
  private static final int AUXILIARY_VECTOR = 6;
  private static final int EXTENDED_STATE = 0x202;
  private static final int MAPPED_FILES = 0x46494c45;

  // The size of a thread's status note, and positions in it.
  private static final int STATUS_BYTES = 336;
  private static final int STATUS_TID = 32;
  private static final int STATUS_REGISTERS = 112;
  private static final int STATUS_HAS_FLOATING_POINT = 328;

  private final Tracer tracer;
  private final List<Integer> threads;
  private final int pid;
  private final List<Long> stackPointers;
  private final List<Mapping> mappings;

  /** A line of {@code /proc/PID/maps}. */
  private record Mapping(long from, long to, String access, long offset, String name) {
    static Mapping parse(String line, UnaryOperator<String> realPath) {
      String[] fields = line.split(" +", 6);
      String[] range = fields[0].split("-", 2);
      String name = fields.length > 5 ? fields[5] : "";
      return new Mapping(
          Long.parseUnsignedLong(range[0], 16),
          Long.parseUnsignedLong(range[1], 16),
          fields[1],
          Long.parseUnsignedLong(fields[2], 16),
          name.startsWith("/") ? realPath.apply(name) : name);
    }

    boolean hasFile() {
      return name.startsWith("/");
    }

    boolean isCopied() {
      return access.contains("r")
          && (access.contains("w") || !hasFile() || to - from <= LARGEST_COPY);
    }

    long size() {
      return to - from;
    }

    boolean contains(long address) {
      return address >= from && address < to;
    }

    int flags() {
      return (access.contains("r") ? 4 : 0)
          | (access.contains("w") ? 2 : 0)
          | (access.contains("x") ? 1 : 0);
    }
  }

  /**
   * A debugger shows the first of the threads. {@code realPath} translates the paths that the
   * process sees.
   */
  public CoreFile(Tracer tracer, List<Integer> threads, UnaryOperator<String> realPath) {
    this.tracer = tracer;
    this.threads = threads;
    this.pid = threads.getFirst();
    this.stackPointers =
        threads.stream().map(tid -> tracer.registers(tid).get(Registers.RSP)).toList();
    this.mappings =
        ProcStatus.read(pid, "maps")
            .lines()
            .map(line -> Mapping.parse(line, realPath))
            .filter(each -> !each.access.startsWith("---") && !each.name.matches("\\[v(var|sys).*"))
            .flatMap(this::splitAtStack)
            .limit(MOST_SEGMENTS)
            .toList();
  }

  /** Separates the part of a thread's stack that is in use from the much larger rest. */
  private Stream<Mapping> splitAtStack(Mapping whole) {
    long top = stackPointers.stream().filter(whole::contains).min(Long::compare).orElse(0L);
    long cut = (top & -PAGE) - PAGE;
    return whole.hasFile() || cut <= whole.from
        ? Stream.of(whole)
        : Stream.of(
            new Mapping(whole.from, cut, whole.access, 0, whole.name),
            new Mapping(cut, whole.to, whole.access, 0, whole.name));
  }

  /** Names an address by its file and its offset there, as in {@code server+0x1f0}; else empty. */
  public String moduleAt(long address) {
    return mappings.stream()
        .filter(each -> each.contains(address) && each.hasFile())
        .map(each ->
            "%s+0x%x"
                .formatted(
                    each.name.substring(each.name.lastIndexOf('/') + 1),
                    address - each.from + each.offset))
        .findFirst()
        .orElse("");
  }

  /**
   * How many bytes of each mapping fit. The first thread's stack comes first, and may be cut. Code
   * comes last, since a debugger can read it from its file.
   */
  private Map<Mapping, Long> copiedBytes(long mostBytes) {
    Predicate<Mapping> isStack = each -> each.contains(stackPointers.getFirst());
    Comparator<Mapping> order =
        Comparator.comparing(isStack.negate()::test)
            .thenComparing(each -> each.hasFile() && each.offset > 0 && !each.access.contains("w"))
            .thenComparingLong(Mapping::size);
    Map<Mapping, Long> copied = new HashMap<>();
    long left = mostBytes;
    for (Mapping each : mappings.stream().filter(Mapping::isCopied).sorted(order).toList()) {
      long part = isStack.test(each) ? Math.min(each.size(), (left / 2) & -PAGE) : each.size();
      if (part <= left) {
        copied.put(each, part);
        left -= part;
      }
    }
    return copied;
  }

  /** Only its owner may read the file, since the memory may hold secrets. */
  public void write(Path file) throws IOException {
    write(file, MOST_BYTES);
  }

  /** The same, without the memory that would make the file larger than this. */
  public void write(Path file, long mostBytes) throws IOException {
    byte[] notes = notes();
    ByteBuffer head = header();
    segment(head, NOTES, 0, head.capacity(), 0, notes.length, 0);
    long first = Math.ceilDiv(head.capacity() + notes.length, PAGE) * (long) PAGE;
    long at = first;
    Map<Mapping, Long> sizes = copiedBytes(Math.min(mostBytes, MOST_BYTES) - first - 1);
    var own = PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));
    try (FileChannel out = FileChannel.open(file, Set.of(CREATE_NEW, WRITE), own)) {
      for (Mapping each : mappings) {
        long copied = sizes.getOrDefault(each, 0L);
        segment(head, LOAD, each.flags(), at, each.from, copied, each.size());
        copy(each.from, copied, out, at);
        at += copied;
      }
      put(out, Bytes.of(head), 0);
      put(out, notes, head.capacity());
      // The file must not end before its last hole.
      put(out, new byte[1], at);
    }
  }

  private static void put(FileChannel out, byte[] bytes, long at) throws IOException {
    for (ByteBuffer rest = ByteBuffer.wrap(bytes); rest.hasRemaining(); ) {
      var _ = out.write(rest, at + rest.position());
    }
  }

  private void copy(long address, long size, FileChannel out, long at) throws IOException {
    byte[] zeros = new byte[CHUNK];
    for (long done = 0, step = CHUNK; done < size; ) {
      int count = (int) Math.min(step, size - done);
      try {
        byte[] bytes = tracer.read(pid, address + done, count);
        if (!Arrays.equals(bytes, 0, count, zeros, 0, count)) {
          put(out, bytes, at + done);
        }
        done += count;
      } catch (Errno _) {
        // The mapping extends beyond the end of its file.
        done = step == PAGE ? size : done;
        step = PAGE;
      }
    }
  }

  private ByteBuffer header() {
    int segments = 1 + mappings.size();
    ByteBuffer head = Bytes.buffer(HEADER_BYTES + SEGMENT_BYTES * segments);
    // 64 bits, little-endian, version 1; a core file for x86-64.
    head.put(new byte[] {0x7f, 'E', 'L', 'F', 2, 1, 1}).position(16);
    head.putShort((short) 4).putShort((short) 62).putInt(1);
    head.putLong(0).putLong(HEADER_BYTES).putLong(0).putInt(0);
    head.putShort((short) HEADER_BYTES).putShort((short) SEGMENT_BYTES).putShort((short) segments);
    return head.position(HEADER_BYTES);
  }

  private static void segment(
      ByteBuffer head, int type, int flags, long at, long address, long copied, long size) {
    head.putInt(type).putInt(flags).putLong(at).putLong(address).putLong(0);
    head.putLong(copied).putLong(size).putLong(type == LOAD ? PAGE : 4);
  }

  private byte[] notes() {
    ByteArrayOutputStream notes = new ByteArrayOutputStream();
    threads.forEach(tid -> threadNotes(notes, tid));
    ByteBuffer info = Bytes.buffer(136).putInt(24, ProcStatus.of(pid).innermost("NStgid"));
    info.put(40, latin("%.15s".formatted(ProcStatus.read(pid, "comm").strip())));
    info.put(56, latin("%.79s".formatted(ProcStatus.read(pid, "cmdline").replace('\0', ' '))));
    note(notes, PROCESS_INFO, Bytes.of(info));
    note(notes, AUXILIARY_VECTOR, latin(ProcStatus.read(pid, "auxv")));
    List<Mapping> files = mappings.stream().filter(Mapping::hasFile).toList();
    ByteArrayOutputStream table = new ByteArrayOutputStream();
    table.writeBytes(Bytes.ofLongs(files.size(), PAGE));
    files.forEach(each -> table.writeBytes(Bytes.ofLongs(each.from, each.to, each.offset / PAGE)));
    files.forEach(each -> table.writeBytes(Bytes.ofText(each.name)));
    note(notes, MAPPED_FILES, table.toByteArray());
    return notes.toByteArray();
  }

  /** A debugger matches the id with the C library's, which is that in the process's namespace. */
  private void threadNotes(ByteArrayOutputStream notes, int tid) {
    ByteBuffer status =
        Bytes.buffer(STATUS_BYTES)
            .putInt(STATUS_TID, ProcStatus.of(tid).innermost("NSpid"))
            .put(STATUS_REGISTERS, Bytes.ofLongs(tracer.registers(tid).values))
            .putInt(STATUS_HAS_FLOATING_POINT, 1);
    note(notes, THREAD_STATUS, Bytes.of(status));
    for (int type : List.of(FLOATING_POINT, EXTENDED_STATE)) {
      byte[] registers = tracer.registerSet(tid, type);
      if (registers.length > 0) {
        note(notes, type, type == EXTENDED_STATE ? XsaveArea.portable(registers) : registers);
      }
    }
  }

  private static byte[] latin(String text) {
    return text.getBytes(StandardCharsets.ISO_8859_1);
  }

  private static void note(ByteArrayOutputStream notes, int type, byte[] content) {
    String owner = type == EXTENDED_STATE ? "LINUX" : "CORE";
    notes.writeBytes(Bytes.ofInts(owner.length() + 1, content.length, type));
    notes.writeBytes(Arrays.copyOf(latin(owner), 8));
    notes.writeBytes(Arrays.copyOf(content, Math.ceilDiv(content.length, 4) * 4));
  }
}
