package dev.assay.server.broadcast;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.assay.server.bytes.ByteReader;
import dev.assay.server.bytes.ByteWriter;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ConfigurationTest {
  private static final Configuration THREE =
      Configuration.NONE
          .changed(
              "",
              "",
              "server.1=a:1:2;2181,"
                  + " server.2=b:1:2:PARTICIPANT;b:2181;2281,server.3=[::1]:1:2:observer",
              7)
          .at(0x1f);

  @Test
  void clientsSeeZooKeepersFormat() {
    assertThat(THREE.text().lines())
        .containsExactly(
            "server.1=a:1:2:participant;0.0.0.0:2181",
            "server.2=b:1:2:participant;b:2181",
            "server.3=[::1]:1:2:observer",
            "version=1f");
    assertThat(THREE.servers()).containsEntry(1, "a:1:2:participant;2181");
  }

  @Test
  void onlyVotersFormAQuorum() {
    assertThat(THREE.hasQuorum(List.of(1, 3, 4))).isFalse();
    assertThat(THREE.hasQuorum(List.of(1, 2))).isTrue();
  }

  @Test
  void oneChangeMayRemoveAddAndPromote() {
    assertThat(THREE.changed("server.3=[::1]:1:2,server.4=d:1:2", "1, 9", "", 0).voters())
        .containsExactly(2, 3, 4);
  }

  @Test
  void aJoiningServerMayBeNamedByItsIdAlone() {
    assertThat(THREE.changed("4=d:1:2;2181, 5 = e:1:2", "", "", 0))
        .isEqualTo(THREE.changed("server.4=d:1:2;2181,server.5=e:1:2", "", "", 0));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "server.1=a:1:2\nserver.4=d:1:2\nversion=100000000\n",
        "# server.9=x:1:2\r\nserver.1=a:1:2\r\n\r\n ! note \\\r\n  server.4 = d:1:2\r\n",
        "version=1f,server.1: a:1:2\nserver.4 d:1:2",
        "server.1=a\\:1\\:2\nserver.4=\\\n  d:1:2"
      })
  void allMembersMayBeGivenAsTheTextOfADynamicFile(String file) {
    assertThat(THREE.changed("", "", file, 0))
        .isEqualTo(THREE.changed("", "", "server.1=a:1:2,server.4=d:1:2", 0));
  }

  @Test
  void theTextThatClientsReadIsAValidListOfMembers() {
    assertThat(THREE.changed("", "", THREE.text(), 0).at(0x1f).text()).isEqualTo(THREE.text());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"4=d:1:2", "skipACL=yes", "version=new", "weight.1=1", "server.4=\\u0064:1:2"})
  void aFileWithAnyOtherLineIsRefused(String line) {
    assertThatThrownBy(() -> THREE.changed("", "", "server.1=a:1:2\n" + line, 0))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void itSurvivesEncoding() {
    ByteWriter out = new ByteWriter();
    THREE.write(out);
    assertThat(Configuration.read(new ByteReader(out.toBytes()))).isEqualTo(THREE);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "some thing",
        "server.4=d:1",
        "server.4=d:1:65536",
        "server.4=d:1:2:boss",
        "server.4=d:1:2\nskipACL=yes",
        "server.4=a:1:2",
        "server.1=moved:1:2",
        "group.1=1:2"
      })
  void aMalformedOrConflictingServerIsRefused(String joining) {
    assertThatThrownBy(() -> THREE.changed(joining, "", "", 0))
        .isInstanceOf(IllegalArgumentException.class);
  }
}
