package dev.assay.cluster.image;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.hash.Hashing;
import dev.assay.cluster.EnvironmentException;
import dev.assay.core.system.Container;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ImageCacheTest {
  @TempDir Path folder;

  /** Each entry is {@code name/}, {@code name=text}, {@code name->link} or {@code name=>file}. */
  private static byte[] tar(String... entries) throws IOException {
    var bytes = new ByteArrayOutputStream();
    try (var tar = new TarArchiveOutputStream(bytes)) {
      tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
      for (String each : entries) {
        String[] parts = each.split("->|=>|=", 2);
        byte type = each.contains("->") ? TarConstants.LF_SYMLINK : TarConstants.LF_LINK;
        boolean link = each.contains(">");
        var entry =
            link ? new TarArchiveEntry(parts[0], type, true) : new TarArchiveEntry(parts[0], true);
        byte[] content = link || parts.length == 1 ? new byte[0] : parts[1].getBytes(UTF_8);
        entry.setLinkName(link ? parts[1] : "");
        entry.setSize(content.length);
        tar.putArchiveEntry(entry);
        tar.write(content);
        tar.closeArchiveEntry();
      }
    }
    return bytes.toByteArray();
  }

  private String blob(byte[] bytes) throws IOException {
    String digest = Hashing.sha256().hashBytes(bytes).toString();
    Files.write(Files.createDirectories(folder.resolve("oci/blobs/sha256")).resolve(digest), bytes);
    return "{\"digest\": \"sha256:" + digest + "\"}";
  }

  /** An OCI layout with compressed layers, below an index for two processors. */
  private String layout(String settings, byte[]... layers) throws IOException {
    List<String> ids = new ArrayList<>();
    List<String> blobs = new ArrayList<>();
    for (byte[] layer : layers) {
      ids.add("\"sha256:" + Hashing.sha256().hashBytes(layer) + "\"");
      var zipped = new ByteArrayOutputStream();
      try (var out = new GZIPOutputStream(zipped)) {
        out.write(layer);
      }
      blobs.add(blob(zipped.toByteArray()));
    }
    String configuration =
        "{\"config\": {%s}, \"rootfs\": {\"diff_ids\": %s}}".formatted(settings, ids);
    String manifest =
        "{\"config\": %s, \"layers\": %s}".formatted(blob(configuration.getBytes(UTF_8)), blobs);
    Files.writeString(
        folder.resolve("oci/index.json"),
        "{\"manifests\": [{\"platform\": {\"architecture\": \"arm64\"}}, %s]}"
            .formatted(blob(manifest.getBytes(UTF_8))));
    return folder.resolve("oci").toString();
  }

  private UnpackedImage get(String image) throws IOException {
    return new ImageCache(folder.resolve("cache")).get(image);
  }

  @Test
  void laterLayersReplaceAndHideFiles() throws IOException {
    byte[] first = tar("a/", "a/gone=1", "a/kept=2", "b/old=3", "c=4", "usr/lib/", "lib->/usr/lib");
    byte[] second = tar("a/.wh.gone=", "b/new=5", "b/.wh..wh..opq=", "c/", "lib/x=6", "y=>a/kept");
    Path root = get(layout("", first, second)).files().root();
    try (Stream<Path> tree = Files.walk(root)) {
      assertThat(tree.filter(Files::isRegularFile).map(it -> root.relativize(it).toString()))
          .containsExactlyInAnyOrder("a/kept", "b/new", "usr/lib/x", "y");
    }
    assertThat(root.resolve("y")).hasContent("2");
    assertThat(root.resolve("c")).isEmptyDirectory();
  }

  @Test
  void noLayerReachesOutOfTheCache() throws IOException {
    Path outside = Files.createDirectory(folder.resolve("outside"));
    Path own = Files.writeString(outside.resolve("own"), "mine");
    byte[] links = tar("abs->" + outside, "up->" + "../".repeat(20) + outside, "file->" + own);
    byte[] writes =
        tar(
            "abs/a=1",
            "up/b=2",
            "../../../../outside/c=3",
            outside + "/d=4",
            "file=5",
            "abs/.wh.own=",
            "up/.wh..wh..opq=",
            ".wh...=");
    Path root = get(layout("", links, writes)).files().root();
    assertThat(outside.toFile().list()).containsExactly("own");
    assertThat(own).hasContent("mine");
    assertThat(root.resolve(outside.toString().substring(1)).resolve("a")).hasContent("1");
    assertThatThrownBy(() -> get(layout("", links, tar("hard=>abs/own"))))
        .isInstanceOf(EnvironmentException.class);
  }

  @Test
  void anImageIsUnpackedOnceAndOnlyWithTheLayersThatItLists() throws IOException {
    String image = layout("", tar("a=1"));
    Path root = get(image).files().root();
    try (Stream<Path> blobs = Files.list(folder.resolve("oci/blobs/sha256"))) {
      for (Path blob : blobs.toList()) {
        if (Files.readAllBytes(blob)[0] != '{') {
          Files.write(blob, tar("a=2"));
        }
      }
    }
    assertThat(get(image).files().root()).isEqualTo(root);
    assertThatThrownBy(() -> new ImageCache(folder.resolve("other")).get(image))
        .hasMessageContaining("do not have the digests");
    assertThat(folder.resolve("other").toFile().list()).containsExactly("names");
  }

  @Test
  void theUsersSettingsReplaceTheImagesAsInDocker() throws IOException {
    String settings = "\"Entrypoint\": [\"e\"], \"Cmd\": [\"c\"], \"User\": \"db\"";
    UnpackedImage image = get(layout(settings, tar("etc/passwd=db:x:7:8::/var/db:/bin/sh")));
    var usual = Container.of("n1", "").program();
    var other =
        new Container.Program(Optional.of(List.of("f")), Optional.empty(), Map.of(), "9:3", "");
    assertThat(image.command(usual)).containsExactly("e", "c");
    assertThat(image.command(other)).containsExactly("f");
    assertThat(image.account(usual)).isEqualTo(new UnpackedImage.Account(7, 8, "/var/db"));
    assertThat(image.account(other)).isEqualTo(new UnpackedImage.Account(9, 3, "/"));
  }

  @Test
  void aFileThatIsNoImageIsNamed() throws IOException {
    Path file = Files.write(folder.resolve("export.tar"), tar("bin/sh=x"));
    assertThatThrownBy(() -> get(file.toString()))
        .hasMessageContainingAll("export.tar", "write it with docker save");
    assertThatThrownBy(() -> get(folder + "/none.tar")).hasMessageContaining("no such file");
  }
}
