package dev.assay.cluster.disk;

import dev.assay.cluster.disk.DiskCall.Kind;
import dev.assay.cluster.disk.FileStatus.Stamp;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/** The content of one node's data directory. Immutable. */
public final class DiskImage {
  /** An empty directory. */
  public static final DiskImage EMPTY =
      new DiskImage(List.of(new Item("", Kind.MAKE_FOLDER, 0755, "", new SparseFile())));

  /** Sorted by name, so a folder precedes its content. */
  private final List<Item> items;

  /** Empty if all of the content is durable. */
  private final List<DiskCall> replay;

  /**
   * {@code kind} is the call that creates it, and {@code target} belongs to a link. The stamp
   * counts from the crash. It is no part of the digest, since states that differ only in it are
   * alike.
   */
  record Item(
      String name,
      Kind kind,
      int mode,
      String target,
      SparseFile content,
      Stamp stamp,
      Map<String, String> attributes) {
    Item(String name, Kind kind, int mode, String target, SparseFile content) {
      this(name, kind, mode, target, content, new Stamp(0, false), Map.of());
    }

    private String head() {
      return String.join("\0", name, kind.name(), "" + mode, target, "" + content.size());
    }
  }

  DiskImage(List<Item> items) {
    this(items, List.of());
  }

  private DiskImage(List<Item> items, List<DiskCall> replay) {
    this.items = List.copyOf(items);
    this.replay = List.copyOf(replay);
  }

  static DiskImage of(
      NavigableMap<String, Inode> tree, Function<Inode, @Nullable SparseFile> contents, long now) {
    Map<Inode, String> first = new HashMap<>();
    List<Item> items = new ArrayList<>();
    tree.forEach((name, inode) -> {
      String earlier = first.putIfAbsent(inode, name);
      items.add(
          earlier == null
              ? new Item(
                  name,
                  inode.kind,
                  inode.mode,
                  inode.target,
                  Objects.requireNonNull(contents.apply(inode)),
                  inode.status.stamp.plus(-now),
                  new TreeMap<>(inode.attributes))
              : new Item(name, Kind.LINK, 0, earlier, new SparseFile()));
    });
    return new DiskImage(items);
  }

  /** The same content, of which these calls leave some unsynced. */
  DiskImage reachedBy(List<DiskCall> calls) {
    return new DiskImage(items, calls);
  }

  /**
   * Reads what {@link DiskJournal#create} has written, and refuses a damaged file. It may come from
   * someone else: the model ignores a name that leads out of the folder, so the digest differs.
   */
  public static DiskImage read(Path file) throws IOException {
    DiskModel model = new DiskModel();
    try (DataInputStream in = DiskJournal.open(file)) {
      var each = DiskJournal.read(in);
      Kind last = Kind.SYNC_FOLDER;
      if (each != null && each.call().kind() == Kind.UNSYNCED) {
        last = Kind.UNSYNCED;
        each = DiskJournal.read(in);
      }
      for (; each != null; each = DiskJournal.read(in)) {
        model.apply(each.call());
        if (each.call().kind() == Kind.SYNC_FOLDER || each.call().kind() == last) {
          DiskImage image = model.after(DiskLoss.KILL, 0);
          if (image.digest() != each.call().number()) {
            break;
          } else if (each.call().kind() == last) {
            return image;
          }
        }
      }
    }
    throw new IOException("the disk image is truncated or corrupt");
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
      item.attributes.forEach(
          (key, value) -> both.accept(DiskCall.attribute("", key, value).data()));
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

  /** The calls that create this image. The last one has its digest. */
  List<DiskCall> calls() {
    if (replay.isEmpty()) {
      return durableCalls();
    }
    List<DiskCall> calls = new ArrayList<>(List.of(DiskCall.of(Kind.UNSYNCED, "")));
    calls.addAll(replay);
    calls.addAll(details());
    calls.add(DiskCall.of(Kind.UNSYNCED, "", 0, digest()));
    return calls;
  }

  /** The calls that create this content and make all of it durable. */
  List<DiskCall> durableCalls() {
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
    calls.addAll(details());
    calls.add(DiskCall.of(Kind.SYNC_FOLDER, "", 0, digest()));
    return calls;
  }

  /** The calls that set times and extended attributes. */
  private List<DiskCall> details() {
    List<DiskCall> calls = new ArrayList<>();
    for (Item item : items) {
      item.attributes.forEach((key, value) -> calls.add(DiskCall.attribute(item.name, key, value)));
      if (item.stamp.fixed()) {
        calls.add(DiskCall.of(Kind.DATE, item.name, 0, item.stamp.nanos()));
      } else if (item.stamp.nanos() < 0) {
        calls.add(DiskCall.of(Kind.AGE, item.name, 0, -item.stamp.nanos()));
      }
    }
    return calls;
  }

  /** Fills a new or empty folder. Pages of zeros become holes, and files keep their ages. */
  public void writeTo(Path folder) throws IOException {
    for (Item item : items) {
      Path path = FileNames.resolve(folder, item.name());
      switch (item.kind()) {
        case LINK -> Files.createLink(path, FileNames.resolve(folder, item.target()));
        case CREATE -> write(Files.createFile(path), item.content());
        default -> NativeFiles.create(path, item.kind(), item.target());
      }
    }
    long now = Files.getLastModifiedTime(folder).to(TimeUnit.NANOSECONDS);
    for (Item item : items.reversed()) {
      Path path = FileNames.resolve(folder, item.name());
      // Java opens a file to set its time, which would block on a FIFO.
      if (item.kind() == Kind.CREATE || item.kind() == Kind.MAKE_FOLDER) {
        FileAttributes.extend(path, item.attributes);
        Files.setLastModifiedTime(
            path, FileTime.from(item.stamp.plus(now).nanos(), TimeUnit.NANOSECONDS));
      }
      if (item.kind() != Kind.LINK) {
        FileAttributes.mode(path, item.mode());
      }
    }
  }

  private static void write(Path path, SparseFile content) throws IOException {
    try (FileChannel file = FileChannel.open(path, StandardOpenOption.WRITE)) {
      for (Map.Entry<Long, byte[]> page : content.pages().entrySet()) {
        BackedFile.write(file, page.getValue(), page.getKey());
      }
      BackedFile.setLength(file, content.size());
    }
  }
}
