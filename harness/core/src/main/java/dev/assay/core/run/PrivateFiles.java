package dev.assay.core.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The files that may hold a secret and cannot be masked, such as a node's data. A run or a crash
 * state lists their relative paths in {@value #LIST}, one per line; a folder stands for all that is
 * in it. They are never served or packed into a report. The script {@code .build/action} applies
 * the same rules to its upload.
 */
public final class PrivateFiles {
  public static final String LIST = "private.txt";

  /** Only their owner can read these, and they need no listing. */
  private static final Pattern ALWAYS = Pattern.compile("(?s).*\\.(secret|core)");

  /** Any other name might be misread, so its folder is listed instead. */
  private static final Pattern PLAIN = Pattern.compile("[\\w./:+=@,-]+");

  private PrivateFiles() {}

  /** Replaces the list atomically with these paths below the folder; deletes it if it is empty. */
  public static void list(Path folder, Collection<Path> paths) throws IOException {
    Path list = folder.resolve(LIST);
    if (paths.isEmpty()) {
      Files.deleteIfExists(list);
      return;
    }
    List<String> lines =
        paths.stream().map(path -> plain(folder.relativize(path))).distinct().sorted().toList();
    Path next = Files.write(folder.resolve("." + LIST + ".part"), lines);
    Files.move(next, list, StandardCopyOption.ATOMIC_MOVE);
  }

  private static String plain(Path path) {
    Path parent = path.getParent();
    return parent == null || PLAIN.matcher(path.toString()).matches() ? "" + path : plain(parent);
  }

  /** Whether a path below {@code top} is private. An unreadable list makes its folder so. */
  public static boolean isPrivate(Path top, Path path) {
    if (ALWAYS.matcher(path.toString()).matches() && !Files.isDirectory(path)) {
      return true;
    }
    for (Path folder = path.getParent();
        folder != null && folder.startsWith(top);
        folder = folder.getParent()) {
      if (lists(folder, folder.relativize(path) + "/")) {
        return true;
      }
    }
    return false;
  }

  private static boolean lists(Path folder, String relative) {
    Path list = folder.resolve(LIST);
    try {
      return Files.isRegularFile(list, LinkOption.NOFOLLOW_LINKS)
          && Files.readAllLines(list).stream().anyMatch(line -> relative.startsWith(line + "/"));
    } catch (IOException _) {
      return true;
    }
  }
}
