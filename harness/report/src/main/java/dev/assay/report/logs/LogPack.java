package dev.assay.report.logs;

import dev.assay.report.history.TimedLog;
import dev.assay.report.history.TimedLog.Timing;
import dev.assay.report.text.Names;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Base64;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;

/**
 * The merged logs in compressed chunks, of which the page unpacks only those that it shows or
 * searches. A line has five fields, separated by tabs: microseconds, the index of its source, the
 * rank of its level, the precision of its time, and its text.
 */
public final class LogPack {
  private static final int CHUNK_LENGTH = 256 << 10;

  /** Before and after compression. Beyond them, the chunks farthest from the focus are omitted. */
  static final Limits LIMITS = new Limits(160L << 20, 48L << 20);

  private final Limits limits;
  private final long focusMicros;
  private final Map<String, Integer> sources = new LinkedHashMap<>();
  private final Deque<Chunk> chunks = new ArrayDeque<>();
  private final StringBuilder text = new StringBuilder();
  private final Map<Integer, Integer> worst = new TreeMap<>();
  private long from;
  private long to;
  private long length;
  private long packed;
  private boolean complete = true;
  private boolean stated;

  record Limits(long length, long packed) {}

  /**
   * Successive lines, between two times in microseconds.
   *
   * @param worst by the index of each source that has lines here, their highest level
   * @param data gzip in base64
   */
  public record Chunk(long from, long to, Map<Integer, Integer> worst, int length, String data) {}

  private LogPack(long focusNanos, Limits limits) {
    this.focusMicros = focusNanos / 1000;
    this.limits = limits;
  }

  public static LogPack empty() {
    return new LogPack(0, LIMITS);
  }

  public static LogPack of(List<TimedLog> nodes, Path clientLog, Names names, long focusNanos) {
    return of(new MergedLog(nodes, clientLog, names), focusNanos, LIMITS);
  }

  static LogPack of(MergedLog log, long focusNanos, Limits limits) {
    LogPack pack = new LogPack(focusNanos, limits);
    try (log) {
      for (MergedLog.Line line = log.next(); line != null; line = log.next()) {
        pack.add(line);
        if (pack.text.length() >= CHUNK_LENGTH && !pack.endChunk()) {
          return pack;
        }
      }
    }
    var _ = pack.endChunk();
    return pack;
  }

  private void add(MergedLog.Line line) {
    int source = sources.computeIfAbsent(line.source(), _ -> sources.size());
    to = line.nanos() / 1000;
    from = text.isEmpty() ? to : from;
    stated |= line.timing() == Timing.STATED;
    worst.merge(source, line.level().rank, Math::max);
    text.append(to).append('\t').append(source).append('\t').append(line.level().rank);
    text.append('\t')
        .append(precision(line.timing()))
        .append('\t')
        .append(line.text())
        .append('\n');
  }

  private static int precision(Timing timing) {
    return switch (timing) {
      case ARRIVED, STATED -> 0;
      case AT_THE_LATEST -> 1;
      case NONE -> 2;
    };
  }

  /** Returns whether a later chunk could still be kept. */
  private boolean endChunk() {
    if (!text.isEmpty()) {
      chunks.add(new Chunk(from, to, new TreeMap<>(worst), text.length(), zipped(text.toString())));
      count(chunks.getLast(), 1);
      text.setLength(0);
      worst.clear();
    }
    while (length > limits.length || packed > limits.packed) {
      complete = false;
      if (focusMicros - chunks.getFirst().to < chunks.getLast().from - focusMicros) {
        count(chunks.removeLast(), -1);
        return false;
      }
      count(chunks.removeFirst(), -1);
    }
    return true;
  }

  private void count(Chunk chunk, int sign) {
    length += (long) sign * chunk.length;
    packed += (long) sign * chunk.data.length();
  }

  private static String zipped(String lines) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (OutputStream zip = new FastZip(bytes)) {
      zip.write(lines.getBytes(StandardCharsets.UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return Base64.getEncoder().encodeToString(bytes.toByteArray());
  }

  /** The user waits for the report. */
  private static final class FastZip extends GZIPOutputStream {
    FastZip(OutputStream out) throws IOException {
      super(out, 1 << 16);
      def.setLevel(Deflater.BEST_SPEED);
    }
  }

  /** In the order of their indexes. */
  public List<String> sources() {
    return List.copyOf(sources.keySet());
  }

  /** In the order of time. */
  public List<Chunk> chunks() {
    return List.copyOf(chunks);
  }

  /** Whether no line was omitted. */
  public boolean complete() {
    return complete;
  }

  /** Whether any time was read from a line's own timestamp. */
  public boolean stated() {
    return stated;
  }
}
