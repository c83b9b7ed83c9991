package dev.assay.cluster.docker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.assay.cluster.docker.PrivateMounts.Mounted;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

final class PrivateMountsTest implements PrivateMounts.Storage {
  @TempDir private Path folder;
  private final List<String> copied = new ArrayList<>();
  private final List<String> notes = new ArrayList<>();

  @Override
  public Path copy(Path source) {
    copied.add(String.valueOf(source.getFileName()));
    return Path.of("/copy", copied.getLast());
  }

  @Override
  public String volume(String name, Map<String, String> options) {
    return name + "-" + options.get("type");
  }

  @Override
  public List<Mounted> mountsOf(String container) {
    return List.of(new Mounted(container + "-data", "/data", true), new Mounted("x", "/own", true));
  }

  private ObjectNode redirected(String json) throws Exception {
    ObjectNode project =
        (ObjectNode) new JsonMapper().readTree(json.replace("HERE", folder.toString()));
    new PrivateMounts(project, this, notes::add).redirect();
    return project;
  }

  @Test
  void overlappingMountsShareOneCopyAndOtherReadOnlyOnesStay() throws Exception {
    Files.createDirectories(folder.resolve("da$ta/a"));
    Files.createSymbolicLink(folder.resolve("link"), folder.resolve("da$ta/a"));
    Files.createFile(folder.resolve("conf"));
    String project =
        """
        {"services": {
          "a": {"volumes": [{"type": "bind", "source": "HERE/link"}]},
          "b": {"volumes": [{"type": "bind", "source": "HERE/da$$ta", "read_only": true},
                            {"type": "bind", "source": "HERE/conf", "read_only": true}]}}}
        """;
    assertThat(redirected(project).findValuesAsString("source"))
        .containsExactly("/copy/da$$ta/a", "/copy/da$$ta", folder + "/conf");
    assertThat(copied).containsExactly("da$ta");
  }

  @Test
  void volumesWithADeviceAreCopiedAndThoseOfPluginsReplaced() throws Exception {
    ObjectNode project =
        redirected(
            """
            {"services": {"a": {"volumes":
               [{"source": "host"}, {"source": "far"}, {"source": "ram"}, {"source": "cloud"}]}},
             "volumes": {
               "host": {"driver_opts": {"o": "rw,bind", "device": "HERE/data"}},
               "far": {"driver_opts": {"type": "nfs", "device": ":/export"}},
               "ram": {"driver_opts": {"type": "tmpfs", "device": "tmpfs"}},
               "cloud": {"driver": "plugin", "driver_opts": {"bucket": "precious"}}}}
            """);
    assertThat(project.findValuesAsString("device"))
        .containsExactly("/copy/data", "/copy/far-nfs", "tmpfs");
    assertThat(project.at("/volumes/cloud")).isEmpty();
    assertThat(notes).singleElement().asString().contains("cloud", "starts empty");
  }

  @Test
  void theVolumesOfAnotherContainerAreCopied() throws Exception {
    ObjectNode project =
        redirected(
            """
            {"services": {"a": {"volumes_from": ["b", "container:db:rw", "container:conf:ro"],
                                "volumes": [{"source": "own", "target": "/own"}]}}}
            """);
    assertThat(project.findValuesAsString("source")).containsExactly("own", "/copy/db-data");
    assertThat(project.at("/services/a/volumes_from")).hasToString("[\"b\",\"container:conf:ro\"]");
  }

  @Test
  void aMountThatStaysSharedGetsAWarning() throws Exception {
    String project =
        """
        {"services": {
          "a": {"labels": {"assay.shared": ""}, "volumes": [{"type": "bind", "source": "HERE"}]},
          "b": {"labels": {"assay.unconfined": ""},
                "volumes": [{"type": "bind", "source": "/sys"},
                            {"type": "bind", "source": "HERE"}]},
          "c": {"volumes": [{"type": "bind", "source": "/dev/null"}]}}}
        """;
    assertThat(redirected(project).findValuesAsString("source"))
        .containsExactly(folder.toString(), "/sys", "/copy/" + folder.getFileName(), "/dev/null");
    assertThat(notes).hasSize(2).allMatch(note -> note.startsWith("warning: "));
  }

  @Test
  void aSocketIsRefusedEvenIfItsMountIsReadOnly() throws Exception {
    String project =
        """
        {"services": {"a": {"volumes": [{"type": "bind", "source": "HERE/s", "read_only": true}]}}}
        """;
    try (ServerSocketChannel socket = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
      socket.bind(UnixDomainSocketAddress.of(folder.resolve("s")));
      assertThatThrownBy(() -> redirected(project))
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessageContainingAll("a uses this machine's", "label assay.unconfined");
    }
  }
}
