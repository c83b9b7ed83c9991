package dev.assay.cluster.disk;

import dev.assay.cluster.disk.DiskCall.Kind;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;

/** The content of one node's data directory. Immutable. */
public final class DiskImage {
  /** An empty directory. */
  public static final DiskImage EMPTY =
      new DiskImage(List.of(new Item("", Kind.MAKE_FOLDER, 0755, "", new SparseFile())));

  /** Sorted by name, so a folder precedes its content. */
  private final List<Item> items;

  /** {@code kind} is the call that creates it, and {@code target} belongs to a link. */
  record Item(String name, Kind kind, int mode, String target, SparseFile content) {
    private String head() {
      return String.join("\0", name, kind.name(), "" + mode, target, "" + content.size());
    }
  }

  DiskImage(List<Item> items) {
    this.items = List.copyOf(items);
  }

  /** Reads what {@link DiskJournal#create} has written, and refuses a damaged file. */
  public static DiskImage read(Path file) throws IOException {
    DiskModel model = new DiskModel();
    try (DataInputStream in = DiskJournal.open(file)) {
      for (var each = DiskJournal.read(in); each != null; each = DiskJournal.read(in)) {
        model.apply(each.call());
        if (each.call().kind() == Kind.SYNC_FOLDER) {
          DiskImage image = model.after(DiskLoss.KILL, 0);
          if (image.digest() == each.call().number() && image.staysInside()) {
            return image;
          }
          break;
        }
      }
    }
    throw new IOException("the disk image is truncated or corrupt");
  }

  /** A stored image may come from someone else, and must not write outside its folder. */
  private boolean staysInside() {
    Set<String> folders = new HashSet<>();
    for (Item item : items) {
      int slash = item.name().lastIndexOf('/') + 1;
      boolean inside =
          item.name().isEmpty()
              ? item.kind() == Kind.MAKE_FOLDER
              : folders.contains(item.name().substring(0, slash))
                  && !item.name().substring(slash).matches("\\.{0,2}");
      if (!inside) {
        return false;
      }
      if (item.kind() == Kind.MAKE_FOLDER) {
        folders.add(item.name().isEmpty() ? "" : item.name() + "/");
      }
    }
    return true;
  }

  /** Equal for equal contents. Two checksums, since a server's own may cancel one of them. */
  public long digest() {
    CRC32 one = new CRC32();
    CRC32C other = new CRC32C();
    Consumer<byte[]> both =
        bytes -> {
          one.update(bytes);
          other.update(bytes);
        };
    for (Item item : items) {
      both.accept((item.head() + item.content().pages().keySet()).getBytes(StandardCharsets.UTF_8));
      item.content().pages().values().forEach(both);
    }
    return (one.getValue() << 31) ^ other.getValue();
  }

  /** Equal for images with the same kinds of files, of which the same are empty or all zeros. */
  public int shape() {
    return items.stream()
        .map(item ->
            CallLog.pattern(item.name())
                + (item.content().size() == 0)
                + item.content().pages().isEmpty())
        .distinct()
        .sorted()
        .toList()
        .hashCode();
  }

  /** The calls that create this image and make it durable. The last one has its digest. */
  List<DiskCall> calls() {
    List<DiskCall> calls = new ArrayList<>();
    for (Item item : items) {
      String name = item.name();
      calls.add(
          switch (item.kind()) {
            case LINK -> DiskCall.of(Kind.LINK, item.target(), name);
            case SYMLINK -> DiskCall.of(Kind.SYMLINK, name, item.target());
            default -> DiskCall.of(item.kind(), name, 0, item.mode());
          });
      if (item.kind() == Kind.CREATE) {
        item.content()
            .pages()
            .forEach((offset, page) -> calls.add(new DiskCall(Kind.WRITE, "", 0, offset, page)));
        calls.add(DiskCall.of(Kind.RESIZE, name, 0, item.content().size()));
        calls.add(DiskCall.of(Kind.SYNC, name));
      }
    }
    calls.add(DiskCall.of(Kind.SYNC_FOLDER, "", 0, digest()));
    return calls;
  }

  /** Fills a new or empty folder. Pages of zeros become holes. */
  public void writeTo(Path folder) throws IOException {
    for (Item item : items) {
      Path path = folder.resolve(item.name());
      switch (item.kind()) {
        case MAKE_FOLDER -> Files.createDirectories(path);
        case LINK -> Files.createLink(path, folder.resolve(item.target()));
        case SYMLINK -> Files.createSymbolicLink(path, Path.of(item.target()));
        default -> write(Files.createFile(path), item.content());
      }
    }
    for (Item item : items.reversed()) {
      if (item.kind() != Kind.LINK) {
        FileAttributes.mode(folder.resolve(item.name()), item.mode());
      }
    }
  }

  /** Fills a new disk. */
  void restore(FileNames disk) throws IOException {
    writeTo(disk.path(""));
    for (Item item : items) {
      if (item.kind() == Kind.CREATE) {
        disk.file(item.name()).dataEnd = item.content().dataEnd();
      }
    }
  }

  private static void write(Path path, SparseFile content) throws IOException {
    try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
      for (Map.Entry<Long, byte[]> page : content.pages().entrySet()) {
        file.seek(page.getKey());
        file.write(page.getValue());
      }
      file.setLength(content.size());
    }
  }
}
