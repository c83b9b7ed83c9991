package dev.assay.checker.history;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A whole history in memory, with one-sentence notices to show with the verdict. */
public record History(List<Entry> entries, List<String> notices) {
  public History {
    entries = entries instanceof ReadHistory ? entries : List.copyOf(entries);
    notices = List.copyOf(notices);
  }

  /** Reads a {@code history.jsonl}; a {@code HistoryException} names any malformed line. */
  public static History read(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      return read(in);
    }
  }

  /** As {@link #read(Path)}; reads to the end and does not close the stream. */
  public static History read(InputStream in) throws IOException {
    return read(new HistoryReader(in));
  }

  /** Reads the rest of a source; a {@code HistoryException} names any malformed position. */
  public static History read(EntrySource source) throws IOException {
    ReadHistory.Packer entries = new ReadHistory.Packer();
    for (Entry entry = source.next(); entry != null; entry = source.next()) {
      entries.add(entry);
    }
    return new History(entries.entries(), source.notices());
  }
}
