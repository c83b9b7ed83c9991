package dev.assay.plugin.description;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.assay.core.run.Secrets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class DescribedSecretsTest {
  private static final String HEAD = "name: db # \uD83D\uDD11\nport: 1\ncommand: serve\n";
  private static final String CLIENT = "client:\n  protocol: postgres\n  options:\n    ";

  @TempDir private Path folder;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "password: tunafish",
        "password: 'tuna''fish'",
        "password: \"tuna\\x66ish\"",
        "password: >-\n      tuna\n      fish",
        "password: &pw tunafish\nenvironment: {PW: *pw}",
        "password: tunafish\nfiles: {a: mysql -ptunafish} # tunafish",
        "<<: {password: tunafish}",
        "password: '{{set.pw}}'\nsettings: {pw: tunafish}",
        "password: '{{ set.pw }}fish'\nsettings: {pw: [tuna, tunas]}",
        "user: u\nsettings: {admin-password: tunafish}",
        "producer.sasl.jaas.config: Plain required password=\"tunafish\";",
        "user: u\nsettings: {dbpassword: tunafish}",
        "user: u\nsettings: {api-token: tunafish}",
        "user: u\nenvironment: {DB_PASSWORD: tunafish}",
        "user: u\nenvironment: {AWS_SECRET_ACCESS_KEY: '{{set.a}}'}\nsettings: {a: tunafish}",
        "consumer.ssl.key.password: tunafish",
        "consumer.ssl.keystore.key: tunafish"
      })
  void theCopyHasNoSecretAndIsStillADescription(String option) throws IOException {
    String copy = read(CLIENT + option + "\nversion: echo 1\n").secrets().maskedText(Map.of());

    assertThat(copy).doesNotContain("tuna", "fish").contains(Secrets.MASK).startsWith(HEAD);
    assertThat(read(copy.substring(HEAD.length())).hooks).containsKey("version");
  }

  @Test
  void aShortPasswordDoesNotGarbleOtherWords() throws IOException {
    assertThat(read(CLIENT + "password: o # it is o").secrets().maskedText(Map.of()))
        .isEqualTo(HEAD + CLIENT + "password: REDACTED # it is REDACTED");
  }

  @Test
  void aSettingIsSecretIfItFeedsASecretOptionOfAnyGroup() throws IOException {
    DescribedSecrets secrets =
        read("""
        settings: {a: x, b: x, c: x, password: ["on", "off"]}
        client: {protocol: mysql, options: {password: "{{set.a}}", user: "{{set.c}}"}}
        groups:
          meta:
            port: 2
            command: serve
            settings: {d: x, e: x}
            set: {d: "{{set.b}}"}
            client: {protocol: mysql, options: {password: "{{set.d}}"}}
        """)
            .secrets();

    assertThat(new String[] {"a", "older.a", "b", "meta.d"}).allMatch(secrets::includes);
    assertThat(new String[] {"c", "password", "meta.e"}).noneMatch(secrets::includes);
  }

  @Test
  void aNodesFileIsMaskedUnlessItLeadsOutOfTheFolder() throws IOException {
    DescribedSecrets secrets =
        read(CLIENT + "password: '{{set.pw}}'\nsettings: {pw: ''}\nfiles: {a: x, conf/b: x}")
            .secrets();
    Path node = Files.createDirectories(folder.resolve("nodes/n1"));
    Path own = Files.writeString(node.resolve("a"), "pw=tunafish");
    Path foreign = Files.writeString(folder.resolve("b"), "pw=tunafish");
    Files.createSymbolicLink(node.resolve("conf"), folder);

    secrets.maskNodeFiles(folder.resolve("nodes"), Map.of("pw", "tunafish"));

    assertThat(own).hasContent("pw=REDACTED");
    assertThat(foreign).hasContent("pw=tunafish");
  }

  @Test
  void aMisspeltSettingIsReportedWithoutItsValue() throws IOException {
    Description description = read("client: {program: c}\nsettings: {password: ''}");
    DescribedSystem system =
        new DescribedSystem(
            description,
            null,
            name -> {
              throw new IllegalArgumentException(name);
            });

    assertThatThrownBy(() -> system.define(Map.of("pasword", "tunafish")))
        .hasMessageContaining("did you mean password")
        .hasMessageNotContaining("tunafish");
  }

  private Description read(String text) throws IOException {
    return Description.read(Files.writeString(folder.resolve("assay.yaml"), HEAD + text));
  }
}
