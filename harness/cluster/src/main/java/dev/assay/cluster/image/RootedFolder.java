package dev.assay.cluster.image;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/** A folder that is some container's root. No path or link leads out of it. */
public record RootedFolder(Path root) {
  private static final int MOST_LINKS = 40;

  /** The absolute path inside the root to which a path leads. Its last parts need not exist. */
  public String resolve(String path) throws IOException {
    Deque<String> left = new ArrayDeque<>(List.of(path.split("/", -1)));
    Deque<String> done = new ArrayDeque<>();
    for (int links = 0; !left.isEmpty(); ) {
      String name = left.remove();
      if (name.equals("..")) {
        done.pollLast();
      } else if (!name.matches("\\.?")) {
        done.add(name);
        Path real = root.resolve(String.join("/", done));
        if (Files.isSymbolicLink(real)) {
          if (++links > MOST_LINKS) {
            throw new IOException(path + " is a loop of links");
          }
          String target = Files.readSymbolicLink(real).toString();
          done.removeLast();
          if (target.startsWith("/")) {
            done.clear();
          }
          List.of(target.split("/", -1)).reversed().forEach(left::push);
        }
      }
    }
    return "/" + String.join("/", done);
  }

  /** The real file to which a path leads. */
  public Path real(String path) throws IOException {
    return root.resolve(resolve(path).substring(1));
  }

  /** The real place of a path's last name, which may be a link. Empty for the root itself. */
  Optional<Path> entry(String path) throws IOException {
    Path given = Path.of("/", path).normalize();
    return given.getFileName() == null
        ? Optional.empty()
        : Optional.of(real(String.valueOf(given.getParent())).resolve(given.getFileName()));
  }
}
