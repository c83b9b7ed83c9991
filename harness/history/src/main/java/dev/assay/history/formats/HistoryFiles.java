package dev.assay.history.formats;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryJson;
import dev.assay.checker.history.EntrySource;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.checker.history.History;
import dev.assay.checker.history.HistoryException;
import dev.assay.checker.history.HistoryReader;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;

/** Reads a history file of any known format, optionally gzipped. */
public final class HistoryFiles {
  private static final int LOOK_AHEAD = 4096;
  private static final int MOST_QUOTED = 40;

  /** Bytes to search for an operation in a Jepsen log, which starts with the test's setup. */
  private static final int LOOK_FOR_LOG = 1 << 20;

  /** Matches the first line of Assay's format; other formats need not have these fields. */
  private static final Pattern OURS =
      Pattern.compile(
          "(?=.*\"process\"\\s*:)(?=.*\"index\"\\s*:\\s*0(\\.0+)?\\s*[,}])"
              + "(?=.*\"type\"\\s*:\\s*\"(invoke|ok|fail|info|event)\").*");

  /** Matches an object with Python's single quotes or a word processor's curly ones. */
  private static final Pattern OTHER_QUOTES =
      Pattern.compile("\\[?\\s*\\{\\s*(['\u2018\u2019\u201c\u201d\u201e])");

  private HistoryFiles() {}

  /** Reads a whole file. If it is malformed, a {@code HistoryException} names the line. */
  public static History read(Path file, HistoryFormat format) throws IOException {
    return recorded(file, format).history();
  }

  /** As {@link #read(Path, HistoryFormat)}; the stream must support marks, and is not closed. */
  public static History read(InputStream in, HistoryFormat format) throws IOException {
    return recorded(in, format).history();
  }

  /** As {@link #read(Path, HistoryFormat)}, together with the recorder's conventions. */
  public static RecordedHistory recorded(Path file, HistoryFormat format) throws IOException {
    try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
      return recorded(in, format);
    }
  }

  /** As {@link #recorded(Path, HistoryFormat)}; the stream must support marks and stays open. */
  public static RecordedHistory recorded(InputStream in, HistoryFormat format) throws IOException {
    Begun begun = begin(in, format);
    return RecordedHistory.of(History.read(begun.source()), begun.format());
  }

  /**
   * Opens a history for streaming. The stream must support marks; the caller closes it.
   *
   * @throws HistoryException if the input does not start as a history of this format
   */
  public static EntrySource open(InputStream in, HistoryFormat format) throws IOException {
    return begin(in, format).source();
  }

  /**
   * Opens a history for conversion to {@code target}. If that format implies other conventions, as
   * EDN does compared with Assay's, a first line is added that names the recorder's.
   */
  public static EntrySource open(InputStream in, HistoryFormat format, HistoryFormat target)
      throws IOException {
    Begun begun = begin(in, format);
    return new ConvertedHistory(begun.source(), begun.format(), target);
  }

  /** A source and its format, which may have been guessed. */
  private record Begun(EntrySource source, HistoryFormat format) {}

  private static Begun begin(InputStream in, HistoryFormat format) throws IOException {
    InputStream plain = uncompressed(in);
    byte[] start = start(plain, LOOK_AHEAD);
    if (BinaryForm.begins(start) || format == HistoryFormat.BINARY) {
      return new Begun(source(plain, HistoryFormat.BINARY, false), HistoryFormat.BINARY);
    }
    InputStream text = withLineFeeds(TextInput.utf8(plain));
    boolean guessed = format == HistoryFormat.AUTO;
    HistoryFormat known = guessed ? guess(text) : format;
    return new Begun(source(text, known, guessed), known);
  }

  private static EntrySource source(InputStream plain, HistoryFormat format, boolean guessed)
      throws IOException {
    return switch (format) {
      case AUTO -> throw new IllegalArgumentException("the format auto must be resolved first");
      case JSONL -> new HistoryReader(plain);
      case EDN, KV_EDN -> new EdnHistoryReader(plain);
      case JEPSEN_LOG -> new JepsenLogReader(plain);
      case ELLE_JSON -> new ElleJsonReader(plain, guessed);
      case BINARY -> new BinaryHistoryReader(plain);
    };
  }

  private static byte[] start(InputStream in, int length) throws IOException {
    in.mark(length);
    byte[] start = in.readNBytes(length);
    in.reset();
    return start;
  }

  private static InputStream uncompressed(InputStream in) throws IOException {
    byte[] start = start(in, 2);
    boolean gzip = start.length > 1 && (start[0] & 0xff) == 0x1f && (start[1] & 0xff) == 0x8b;
    return gzip ? new BufferedInputStream(new GZIPInputStream(in, 1 << 16)) : in;
  }

  /** Replaces carriage returns by line feeds, if the first lines end with the former alone. */
  private static InputStream withLineFeeds(InputStream utf8) throws IOException {
    String start = new String(start(utf8, LOOK_AHEAD), StandardCharsets.UTF_8);
    if (start.contains("\n") || !start.contains("\r")) {
      return utf8;
    }
    return new BufferedInputStream(
        new InputStream() {
          @Override
          public int read() throws IOException {
            int unit = utf8.read();
            return unit == '\r' ? '\n' : unit;
          }

          @Override
          public int read(byte[] target, int offset, int length) throws IOException {
            int count = utf8.read(target, offset, length);
            for (int at = offset; at < offset + count; at++) {
              target[at] = target[at] == '\r' ? (byte) '\n' : target[at];
            }
            return count;
          }
        });
  }

  /** Guesses the format from the first characters other than whitespace and comments. */
  private static HistoryFormat guess(InputStream in) throws IOException {
    String start = new String(start(in, LOOK_AHEAD), StandardCharsets.UTF_8);
    boolean mayComment = start.contains(";") || start.contains("//") || start.contains("#");
    String bare = (mayComment ? start.replaceAll("(?m)^\\s*(;|//|#\\s).*$", "") : start).strip();
    if (bare.isEmpty()) {
      return start.isBlank() ? HistoryFormat.JSONL : HistoryFormat.EDN;
    }
    Matcher quoted = OTHER_QUOTES.matcher(bare);
    if (quoted.lookingAt()) {
      throw new HistoryException(
          "the field names are quoted with %s, but JSON needs \"; in Python, use json.dumps"
              .formatted(quoted.group(1)));
    }
    if (bare.startsWith("{")) {
      return guessObject(bare);
    }
    String inside = bare.substring(1).strip();
    if (bare.startsWith("[") && inside.startsWith("{")) {
      return quotedName(inside) ? HistoryFormat.ELLE_JSON : HistoryFormat.EDN;
    }
    boolean sequence = bare.startsWith("[") || bare.startsWith("(");
    if ((sequence && (inside.isEmpty() || "#{])^;".indexOf(inside.charAt(0)) >= 0))
        || bare.startsWith("#")
        || bare.startsWith("^")) {
      return HistoryFormat.EDN;
    }
    String log = new String(start(in, LOOK_FOR_LOG), StandardCharsets.UTF_8);
    if (log.lines().anyMatch(JepsenLogReader::holdsOperation)) {
      return HistoryFormat.JEPSEN_LOG;
    }
    throw new HistoryException(
        "unknown history format: the file starts with %s; pass --format with one of: %s"
            .formatted(EntryJson.valueText(firstLine(bare)), HistoryFormat.words()));
  }

  private static String firstLine(String bare) {
    String line = bare.lines().findFirst().orElse("");
    return line.length() <= MOST_QUOTED ? line : line.substring(0, MOST_QUOTED) + "…";
  }

  private static boolean quotedName(String object) {
    return object.substring(1).strip().startsWith("\"");
  }

  private static HistoryFormat guessObject(String bare) {
    if (bare.substring(1).strip().startsWith("}")) {
      return HistoryFormat.JSONL;
    }
    if (!quotedName(bare)) {
      return HistoryFormat.EDN;
    }
    String line = bare.lines().findFirst().orElse("");
    return OURS.matcher(line).matches() ? HistoryFormat.JSONL : HistoryFormat.ELLE_JSON;
  }

  /**
   * A history being converted. If the target format implies another {@code Meaning}, a first line
   * ({@link Events#RECORDED}) preserves the original one.
   */
  static final class ConvertedHistory implements EntrySource {
    private final EntrySource source;
    private final HistoryFormat from;
    private final HistoryFormat to;
    private @Nullable Entry waiting;
    private boolean begun;
    private int more;

    ConvertedHistory(EntrySource source, HistoryFormat from, HistoryFormat to) {
      this.source = source;
      this.from = from;
      this.to = to;
    }

    @Override
    public @Nullable Entry next() throws IOException {
      if (!begun) {
        begun = true;
        Entry first = source.next();
        if (first == null || Meaning.of(first, from) == Meaning.of(first, to)) {
          return first;
        }
        more = 1;
        waiting = first;
        return Entry.line(
                0,
                EntryType.EVENT,
                new Actor.Nemesis(),
                Events.RECORDED,
                Meaning.of(first, from).fields())
            .withTime(first.time());
      }
      Entry entry = waiting == null ? source.next() : waiting;
      waiting = null;
      return entry == null ? null : entry.withIndex(entry.index() + more);
    }

    @Override
    public List<String> notices() {
      return source.notices();
    }
  }
}
