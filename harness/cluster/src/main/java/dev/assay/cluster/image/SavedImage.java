package dev.assay.cluster.image;

import com.google.common.hash.Hashing;
import com.google.common.io.MoreFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The one image for this machine in a folder with an OCI layout, or with what {@code docker save}
 * writes.
 *
 * @param configuration the JSON whose digest identifies the image
 */
record SavedImage(Path configuration, List<Path> layers) {
  private static final int MOST_NESTING = 4;
  private static final long LONGEST_JSON = 16 << 20;

  static SavedImage in(Path folder) throws IOException {
    RootedFolder files = new RootedFolder(folder);
    if (Files.exists(files.real("manifest.json"))) {
      JsonNode only = only(json(files.real("manifest.json")).valueStream().toList());
      List<Path> layers = new ArrayList<>();
      for (JsonNode layer : only.path("Layers")) {
        layers.add(files.real(layer.asString("")));
      }
      return new SavedImage(files.real(only.path("Config").asString("")), layers);
    }
    if (Files.notExists(files.real("index.json"))) {
      throw new IOException("it has no manifest.json or index.json: write it with docker save");
    }
    JsonNode manifest = json(files.real("index.json"));
    for (int depth = 0; manifest.has("manifests") && depth < MOST_NESTING; depth++) {
      List<JsonNode> fitting =
          manifest.path("manifests").valueStream().filter(SavedImage::fits).toList();
      manifest = json(blob(files, only(fitting)));
    }
    List<Path> layers = new ArrayList<>();
    for (JsonNode layer : manifest.path("layers")) {
      layers.add(blob(files, layer));
    }
    return new SavedImage(blob(files, manifest.path("config")), layers);
  }

  private static boolean fits(JsonNode descriptor) {
    return descriptor.at("/platform/architecture").asString("amd64").equals("amd64")
        && descriptor.at("/platform/os").asString("linux").equals("linux");
  }

  private static JsonNode only(List<JsonNode> images) throws IOException {
    if (images.size() != 1) {
      throw new IOException("it has %d images for linux/amd64: save one".formatted(images.size()));
    }
    return images.getFirst();
  }

  private static Path blob(RootedFolder files, JsonNode descriptor) throws IOException {
    return files.real("blobs/" + descriptor.path("digest").asString("").replace(':', '/'));
  }

  static JsonNode json(Path file) throws IOException {
    try {
      if (Files.size(file) > LONGEST_JSON) {
        throw new IOException(file.getFileName() + " has more than 16 MiB");
      }
      return JsonMapper.shared().readTree(file);
    } catch (JacksonException e) {
      throw new IOException(file.getFileName() + " is not JSON", e);
    }
  }

  String digest() throws IOException {
    return MoreFiles.asByteSource(configuration).hash(Hashing.sha256()).toString();
  }

  /** The cache trusts the digest, so each layer must be the one that the configuration lists. */
  void unpack(Path root) throws IOException {
    JsonNode settings = json(configuration);
    String processor = settings.path("architecture").asString("amd64");
    if (!processor.equals("amd64")) {
      throw new IOException("it is for " + processor + ", and virtual time needs amd64");
    }
    Layers unpacked = new Layers(root);
    List<String> digests = new ArrayList<>();
    for (Path layer : layers) {
      try (InputStream in = Files.newInputStream(layer)) {
        digests.add(unpacked.apply(in));
      }
    }
    if (!digests.equals(
        settings.at("/rootfs/diff_ids").valueStream().map(it -> it.asString("")).toList())) {
      throw new IOException("its layers do not have the digests that it lists: save it again");
    }
    unpacked.finish();
  }
}
