package dev.assay.virtual.linux;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/**
 * The root of a guest that runs from an image: an overlay whose changes are in memory, and last for
 * the run. It has the emulation's own folders too.
 *
 * @param files the real folder of the unpacked image
 * @param readOnly the real files and folders that it shows, by their paths inside
 * @param changes puts further files into the overlay, before it is mounted
 */
public record ImageRoot(Path files, SortedMap<String, Path> readOnly, Changes changes) {
  /** The folders in which the image's own files are hidden. */
  public static final List<String> REPLACED =
      List.of(RootFolder.NODES, RootFolder.OWN, "/dev", "/proc", "/sys", "/run", "/tmp");

  private static final int BIND_TREE = 0x5000;
  private static final int DETACH = 2;

  public interface Changes {
    void writeTo(Path upperLayer) throws IOException;
  }

  /** Makes the real files reachable, while the machine's root still is. */
  void share(Puppet process, String guest) throws IOException {
    RootFolder.share(process, files, own(guest) + "/lower");
    int number = 0;
    for (Path real : readOnly.values()) {
      RootFolder.share(process, real, own(guest) + "/bound" + number++);
    }
  }

  private static String own(String guest) {
    return RootFolder.OWN + "/" + guest;
  }

  /** Call in the guest's own mount namespace, once that has its usual folders. */
  void enter(Puppet init, String guest) throws IOException {
    String layer = own(guest) + "/layer";
    String root = "/.root";
    Files.createDirectories(init.path(root));
    Files.createDirectories(init.path(layer));
    init.call("mount", "tmpfs", layer, "tmpfs", 0, "size=1g,mode=755");
    Files.createDirectories(init.path(layer + "/work"));
    for (String folder : REPLACED) {
      Files.createDirectories(init.path(layer + "/upper" + folder));
    }
    changes.writeTo(init.path(layer + "/upper"));
    String options =
        "lowerdir=%s/lower,upperdir=%s/upper,workdir=%<s/work,userxattr"
            .formatted(own(guest), layer);
    if (init.attempt("mount", "overlay", root, "overlay", 0, options) < 0) {
      throw new IOException("images need overlayfs in user namespaces, and so Linux 5.11 or later");
    }
    for (String folder : REPLACED) {
      init.call("mount", folder, root + folder, 0, BIND_TREE, 0);
    }
    int number = 0;
    for (Map.Entry<String, Path> each : readOnly.entrySet()) {
      String source = own(guest) + "/bound" + number++;
      mountPoint(init.path(root + each.getKey()), Files.isDirectory(each.getValue()));
      init.call("mount", source, root + each.getKey(), 0, BIND_TREE, 0);
    }
    init.call("chdir", root);
    init.call("pivot_root", ".", ".");
    init.call("umount2", ".", DETACH);
    init.call("chdir", "/");
  }

  /** The paths have no links, which would lead the harness out of the guest's root. */
  private static void mountPoint(Path place, boolean folder) throws IOException {
    if (Files.notExists(place, LinkOption.NOFOLLOW_LINKS)) {
      Files.createDirectories(folder ? place : place.resolveSibling(""));
      if (!folder) {
        Files.createFile(place);
      }
    }
  }
}
