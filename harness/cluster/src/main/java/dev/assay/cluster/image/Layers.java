package dev.assay.cluster.image;

import com.google.common.hash.Hashing;
import com.google.common.hash.HashingInputStream;
import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributeView;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.compressors.gzip.GzipCompressorInputStream;
import org.apache.commons.compress.compressors.zstandard.ZstdUtils;

/**
 * Unpacks tar archives on top of each other, with the whiteouts of the OCI specification. All files
 * belong to this user, who can read and change them. Devices and pipes are left out.
 */
final class Layers {
  private static final String WHITEOUT = ".wh.";
  private static final String OPAQUE = ".wh..wh..opq";
  private static final long MOST_BYTES = 32L << 30;
  private static final int MOST_ENTRIES = 2_000_000;
  private static final int PERMISSIONS = 0777;

  private final RootedFolder folder;
  private long bytes;
  private int entries;

  Layers(Path root) {
    folder = new RootedFolder(root);
  }

  /** Returns the SHA-256 digest of the archive without its compression, which may be gzip. */
  String apply(InputStream archive) throws IOException {
    InputStream buffered = new BufferedInputStream(archive, 1 << 16);
    buffered.mark(4);
    byte[] magic = buffered.readNBytes(4);
    buffered.reset();
    if (ZstdUtils.matches(magic, magic.length)) {
      throw new IOException("it is compressed with zstd: save the image with gzip or without");
    }
    boolean zipped = GzipCompressorInputStream.matches(magic, magic.length);
    var plain =
        new HashingInputStream(Hashing.sha256(), zipped ? new GZIPInputStream(buffered) : buffered);
    var tar = new TarArchiveInputStream(plain, "UTF-8");
    Set<Path> own = new HashSet<>();
    for (TarArchiveEntry each = tar.getNextEntry(); each != null; each = tar.getNextEntry()) {
      bytes += each.getRealSize();
      if (bytes > MOST_BYTES || ++entries > MOST_ENTRIES) {
        throw new IOException("it has more than 32 GiB or 2,000,000 files");
      }
      try {
        Path place = folder.entry(each.getName()).orElse(null);
        if (place != null) {
          add(each, place, tar, own);
        }
      } catch (InvalidPathException e) {
        throw new IOException("a file has an impossible name: " + e.getReason(), e);
      }
    }
    plain.transferTo(OutputStream.nullOutputStream());
    return "sha256:" + plain.hash();
  }

  /** {@code own} has the places that this layer has written, which its whiteouts spare. */
  private void add(TarArchiveEntry entry, Path place, InputStream content, Set<Path> own)
      throws IOException {
    String name = String.valueOf(place.getFileName());
    Path parent = Files.createDirectories(place.resolveSibling(""));
    if (name.equals(OPAQUE)) {
      hide(parent, own);
    } else if (name.startsWith(WHITEOUT)) {
      String hidden = name.substring(WHITEOUT.length());
      if (!hidden.matches("\\.{0,2}") && !own.contains(parent.resolve(hidden))) {
        delete(parent.resolve(hidden));
      }
    } else {
      if (!entry.isDirectory() || !Files.isDirectory(place, LinkOption.NOFOLLOW_LINKS)) {
        delete(place);
      }
      create(entry, place, content);
      for (Path at = place; at != null && own.add(at); ) {
        at = at.getParent();
      }
    }
  }

  private void create(TarArchiveEntry entry, Path place, InputStream content) throws IOException {
    int mode = entry.getMode() & PERMISSIONS;
    if (entry.isDirectory()) {
      Files.setAttribute(Files.createDirectories(place), "unix:mode", mode | 0700);
    } else if (entry.isSymbolicLink()) {
      Files.createSymbolicLink(place, Path.of(entry.getLinkName()));
    } else if (entry.isLink()) {
      Files.createLink(place, folder.entry(entry.getLinkName()).orElse(folder.root()));
    } else if (!entry.isCharacterDevice() && !entry.isBlockDevice() && !entry.isFIFO()) {
      Files.copy(content, place);
      Files.setAttribute(place, "unix:mode", mode | 0600 | ((mode & 0111) == 0 ? 0 : 0100));
      Files.setLastModifiedTime(place, entry.getLastModifiedTime());
    }
  }

  private static void hide(Path parent, Set<Path> own) throws IOException {
    try (Stream<Path> children = Files.list(parent)) {
      for (Path child : children.toList()) {
        if (!own.contains(child)) {
          delete(child);
        } else if (Files.isDirectory(child, LinkOption.NOFOLLOW_LINKS)) {
          hide(child, own);
        }
      }
    }
  }

  /** Follows no link. */
  static void delete(Path tree) throws IOException {
    if (Files.exists(tree, LinkOption.NOFOLLOW_LINKS)) {
      MoreFiles.deleteRecursively(tree, RecursiveDeleteOption.ALLOW_INSECURE);
    }
  }

  /** Gives the folders and links a time that does not depend on when they were unpacked. */
  void finish() throws IOException {
    try (Stream<Path> tree = Files.walk(folder.root())) {
      for (Path each :
          tree.filter(it -> !Files.isRegularFile(it, LinkOption.NOFOLLOW_LINKS)).toList()) {
        Files.getFileAttributeView(each, BasicFileAttributeView.class, LinkOption.NOFOLLOW_LINKS)
            .setTimes(FileTime.from(Instant.EPOCH), null, null);
      }
    }
  }
}
