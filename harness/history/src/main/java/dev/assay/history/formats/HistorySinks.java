package dev.assay.history.formats;

import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.List;

/** Opens history writers for the writable formats. */
public final class HistorySinks {
  private HistorySinks() {}

  /** The names of the writable formats. */
  public static List<String> names() {
    return Arrays.stream(HistoryFormat.values())
        .filter(HistoryFormat::written)
        .map(HistoryFormat::word)
        .toList();
  }

  /**
   * Opens a writer; closing it closes the stream.
   *
   * @param independent whether, in foreign formats, a client's value becomes a key-value pair
   * @throws IllegalArgumentException if the format is read-only
   */
  public static EntrySink open(OutputStream out, HistoryFormat format, boolean independent)
      throws IOException {
    return switch (format) {
      case JSONL -> new JsonHistoryWriter(out, false, false);
      case EDN -> new EdnHistoryWriter(out, independent);
      case ELLE_JSON -> new JsonHistoryWriter(out, true, independent);
      case BINARY -> new BinaryHistoryWriter(out);
      case AUTO, JEPSEN_LOG, KV_EDN ->
          throw new IllegalArgumentException(
              "the format " + format.word() + " can be read but not written");
    };
  }
}
