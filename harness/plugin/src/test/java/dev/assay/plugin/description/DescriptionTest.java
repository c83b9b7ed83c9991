package dev.assay.plugin.description;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import dev.assay.checker.lease.LeaseClaims;
import dev.assay.core.system.Claims.PowerLoss;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Mistakes in description files, and the published schema. */
final class DescriptionTest {
  private static final Path SCHEMA = Path.of("../../docs/schema/description.json");
  private static final JsonMapper JSON = new JsonMapper();
  private static final String LEAST = "name: a\nport: 1\ncommand: b\nclient: {program: c}\n";

  /** Has every key but {@code client.protocol}. */
  private static final String FULL =
      """
      name: a
      version: b
      port: 1
      command: c
      image: d
      arguments: [e]
      groups:
        p: {system: etcd, nodes: 1, side: true, set: {q: r}}
        s: {command: t, port: 2}
      bounds: {processes: 5, memory: 1g, log: 1m, disk: 1k}
      programs: [f]
      environment: {G: h}
      files: {i/j: k}
      settings: {l: m}
      lists: {o: {each: p, separator: q, self: false}}
      hooks: {init: {run: r, timeout: 1s}, ready: s, leader: t, leave: u, members: w,
              join: {run: v, after-start: true}}
      client: {program: x, follows: leader}
      claims: {registers: none, transactions: serializable, failover: 1s, recovery: 1s,
               keeps-data: false, power-loss: false, checked-files: z}
      defaults: {workloads: [set], faults: [kill], nodes: 1, concurrency: 1, rate: 1,
                 time-limit: 1s}
      """;

  private static final String VALUES =
      """
      ["text", "Two Words", "", "5s", "0s", "none", "etcd", "node", 0, 5, 10, 501, 70000, -1, 1.5,
       "0", "5", "500", "501", "65535", "65536", "false", "5g", "0g",
       true, null, [], ["text"], ["set"], ["kill"], [5], [[]], {}, {"a": "b"}, {"A b": "c"},
       {"../a": "b"}, {"run": "a"}, {"each": "a"}, {"protocol": "etcd"},
       {"protocol": "etcd", "program": "a"}, {"protocol": "etcd", "follows": "node"}]
      """;

  @TempDir private Path folder;

  private Description read(String text) throws IOException {
    return Description.read(Files.writeString(folder.resolve("assay.yaml"), text));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          comand: x | :5: unknown key comand (did you mean command?)
          hooks:\\n  ready: a\\n  leeder: b | :7: hooks: unknown key leeder (did you mean leader?)
          name: b | :5: name: the key appears twice
          claims:\\n  failover: 5 | :6: claims.failover: expected
          claims: {recovery: 5} | :5: claims.recovery: expected a time, such as 500ms
          claims: {checked-files: '[a'} | :5: claims.checked-files: not a glob
          bounds: {memory: 16} | :5: bounds.memory: expected a size, such as 512m or 16g, not '16'
          bounds: {proceses: 1} | :5: bounds: unknown key proceses (did you mean processes?)
          vary: {size: [1]} | :5: vary.size: not a setting
          programs: etcd | :5: programs: expected a list, such as [a, b], not 'etcd'
          files: {a: '{{hots}}'} | :5: files.a: unknown placeholder hots (did you mean host?)
          files: {../a: b} | :5: files.../a: the key must be a relative path
          hooks: {ready: 'echo {{set.mode}}'} | :5: hooks.ready: unknown placeholder set.mode
          hooks: {ready: 'echo {{member.name}}'} | unknown placeholder member.name
          hooks: {ready: 'echo $(({{name}}))'} | {{name}} is not allowed in $((...))
          hooks: {ready: 'cat <<E {{name}}'} | write ${ASSAY_NAME}
          hooks: {join: a} | :5: hooks: leave, join and members must be given together
          version: echo {{host}} | :5: version: unknown placeholder host
          image: {{set.a}}:1 | :5: not YAML
          defaults: {workloads: [regster]} | (did you mean register?)
          version: !!java.net.URL [a] | :5: not YAML: Global tag is not allowed
          files: &a {b: *a} | :5: an alias refers to itself
          hooks: &a {<<: *a} | :5: an alias refers to itself
          hooks: {<<: a} | :5: hooks.<<: expected a mapping
          hooks: {<<: {redy: a}} | :5: hooks: unknown key redy
          ``` | (remove the Markdown code fence)
          """)
  void aMistakeIsReportedWithFileAndLine(String added, String message) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> read(LEAST + added.replace("\\n", "\n")).workloads(List.of("register")))
        .withMessageStartingWith(folder.resolve("assay.yaml").toString())
        .withMessageContaining(message)
        .withMessageNotContaining("\n");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          hooks: {leave: {run: a, after-start: true}} | :5: hooks.leave: unknown key after-start
          hooks: {leave: a, members: b, join: {run: c, after-start: 1}} | expected true or false
          snapshot-log: 'got [snapshot' | :5: snapshot-log: not a regular expression: Unclosed
          snapshot-log: '.*' | :5: snapshot-log: matches an empty line
          snapshot-log: [a] | :5: snapshot-log: expected a regular expression of up to 200
          """)
  void aWrongOrderOfTheJoinOrLogLineIsReportedLikewise(String added, String message) {
    aMistakeIsReportedWithFileAndLine(added, message);
  }

  @Test
  void emptyLargeAndSelfMultiplyingFilesAreRefused() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> read(""))
        .withMessageContaining("name: missing");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> read(LEAST + "#\n".repeat(200_000)))
        .withMessageContaining("larger than");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> read("a: &a [x]\nb: [" + "*a,".repeat(30) + "]"))
        .withMessageContaining("aliases");
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE"})
  void everyUnicodeEncodingAndLineEndingGivesTheSameText(Charset charset) throws IOException {
    String bom = Character.toString(0xfeff);
    for (String mark : charset.name().equals("UTF-8") ? List.of("", bom) : List.of(bom)) {
      for (String ending : List.of("\n", "\r\n", "\r")) {
        String text = mark + (LEAST + "files:\n  a: |\n    café\n    😀\n").replace("\n", ending);
        Path file = Files.write(folder.resolve("assay.yaml"), text.getBytes(charset));
        assertThat(Description.read(file).files).containsEntry("a", new Template("café\n😀\n"));
      }
    }
  }

  @Test
  void anotherEncodingIsRefusedWithItsLine() throws IOException {
    Path file = Files.writeString(folder.resolve("assay.yaml"), LEAST + "# café", ISO_8859_1);
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Description.read(file))
        .withMessageContaining(file + ": line 5: the text is not valid UTF-8");
  }

  @Test
  void anInvisibleCharacterIsNamedWithItsLine() {
    String space = Character.toString(0xa0);
    refused(LEAST.replace("name: ", "name:" + space), ":1: ", "column 6", "NO-BREAK SPACE");
    refused(LEAST.replace("port: ", "port:" + space), ":2: ", "NO-BREAK SPACE");
    refused(LEAST + "hooks:\n" + space + "ready: a", ":6: ", "NO-BREAK SPACE");
    refused(LEAST + "version: a\0", ":5: ", "U+0000");
  }

  @Test
  void ownKeysOverrideMergedOnesAndEarlierMergesOverrideLaterOnes() throws IOException {
    String merged = "files: &f {A: 1, B: 1}\nenvironment: {<<: [*f, {B: 2, C: 2}], A: 3}";
    assertThat(read(LEAST + merged).environment)
        .isEqualTo(Map.of("A", new Template("3"), "B", new Template("1"), "C", new Template("2")));
  }

  @Test
  void aStockServerBringsItsPortAndIsTrustedByALibrary() throws IOException {
    String stock = "name: a\nsystem: zookeeper\nclient: {class: a.B, class-path: c}\n";
    Description library = read(stock + "claims: {lease: 2s, handover: 300ms}");
    assertThat(library.port).isEqualTo(2181);
    assertThat(library.client.followsLeader()).isTrue();
    assertThat(library.lease)
        .isEqualTo(new LeaseClaims(2_000, LeaseClaims.UNSTATED, false, true, false, 300));
    assertThat(read(stock.replace("zookeeper", "redis") + "claims: {lease: 1s}").defaults().nodes())
        .contains(1);
    refused(stock, ":3: client.class: needs claims.lease");
    refused(stock + "command: x", ":4: command: cannot stand beside system");
    refused(stock.replace("zookeeper", "zookeper"), ":2: system: ", "did you mean zookeeper");
    refused(stock.replace("a.B", "\"a';b\""), ":3: client.class: ", "name of a Java class");
    refused(stock.replace(", class-path: c", ""), "give class and class-path together");
    refused(LEAST + "set: {a: b}", ":5: set: needs the key system");
    refused(LEAST + "claims: {handover: 1s}", ":5: claims.handover: needs claims.lease");
  }

  @Test
  void aServerThatKeepsNoDataCannotClaimToSurviveAPowerLoss() throws IOException {
    assertThat(read(LEAST).claims.powerLoss()).isEqualTo(PowerLoss.UNSTATED);
    assertThat(read(LEAST + "claims: {power-loss: true}").claims.powerLoss())
        .isEqualTo(PowerLoss.CLAIMED);
    assertThat(read(LEAST + "claims: {power-loss: false, keeps-data: false}").claims.powerLoss())
        .isEqualTo(PowerLoss.DISCLAIMED);
    assertThatThrownBy(() -> read(LEAST + "claims: {power-loss: true, keeps-data: false}"))
        .hasMessageContaining("cannot be true with keeps-data: false");
  }

  @Test
  void numbersAndBooleansMayBeQuotedAndDatesNeedNotBe() throws IOException {
    String more = "claims: {keeps-data: 'false'}\nfiles: {day: 2026-01-31}";
    Description quoted = read(LEAST.replace("port: 1", "port: '80'") + more);
    assertThat(quoted.port).isEqualTo(80);
    assertThat(quoted.claims.keepsData()).isFalse();
    assertThat(quoted.files).containsEntry("day", new Template("2026-01-31"));
  }

  @Test
  void limitsApplyToTheExpandedContent() {
    String large = LEAST + "settings:\n  a: &a " + "z".repeat(50_000) + "\n";
    refused(large + "  b: [" + "*a,".repeat(100) + "]", "4 million characters");
    refused(large + "lists: {b: '" + "{{set.a}}".repeat(100) + "'}", "4 million characters");
    String list = "lists: {b: '" + "{{set.a}}".repeat(10) + "'}\n";
    refused(large + list + "files: {c: '" + "{{list.b}}".repeat(10) + "'}", ":8: ", "4 million");
    refused(LEAST + "settings: {a: &a [" + "1,".repeat(3_000) + "], b: *a}", "5,000 keys");
    refused(LEAST + "files:\n  ? " + "a/".repeat(50_000) + "a\n  : b", "a key is longer");
    refused(LEAST + "version: a" + "(".repeat(2_000), "open parentheses");
  }

  private void refused(String text, String... messages) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> read(text))
        .withMessageContainingAll(messages);
  }

  private static ObjectNode json(String yaml) {
    return JSON.valueToTree(new Yaml().<Object>load(yaml));
  }

  private static Schema schema() throws IOException {
    return SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12)
        .getSchema(Files.readString(SCHEMA));
  }

  /** Empty if the parser accepts it. */
  private String mistake(JsonNode file) throws IOException {
    try {
      var _ = read(file.toString());
      return "";
    } catch (IllegalArgumentException e) {
      return String.valueOf(e.getMessage());
    }
  }

  private void agree(Schema schema, JsonNode file) throws IOException {
    String mistake = mistake(file);
    assertThat(schema.validate(file.toString(), InputFormat.JSON).isEmpty())
        .as("the schema accepts %s; the parser: %s", file, mistake)
        .isEqualTo(mistake.isEmpty());
  }

  @Test
  @Tag("slow")
  void schemaAndParserAgreeOnEveryValueAndOmissionOfEveryKey() throws IOException {
    Schema schema = schema();
    assertThat(mistake(json(FULL))).isEmpty();
    for (String pointer :
        List.of(
            "",
            "/groups",
            "/groups/p",
            "/groups/s",
            "/hooks",
            "/hooks/init",
            "/client",
            "/claims",
            "/defaults",
            "/lists",
            "/lists/o",
            "/settings",
            "/files",
            "/environment")) {
      for (String key : json(FULL).at(pointer).propertyNames()) {
        ObjectNode file = json(FULL);
        ObjectNode section = (ObjectNode) file.at(pointer);
        section.remove(key);
        agree(schema, file);
        for (JsonNode value : JSON.readTree(VALUES)) {
          section.set(key, value);
          agree(schema, file);
        }
      }
    }
  }

  /** The parser lists the keys or words that it knows when it meets another one. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          x: 1                          | /properties
          hooks: {x: 1}                 | /properties/hooks/properties
          hooks: {init: {x: 1}}         | /$defs/hook/oneOf/1/properties
          lists: {a: {x: 1}}            | /$defs/list/oneOf/1/properties
          client: {x: 1}                | /properties/client/properties
          client: {protocol: x}         | /properties/client/properties/protocol/enum
          claims: {x: 1}                | /properties/claims/properties
          claims: {registers: x}        | /properties/claims/properties/registers/enum
          claims: {transactions: x}     | /properties/claims/properties/transactions/enum
          defaults: {x: 1}              | /properties/defaults/properties
          defaults: {faults: [x]}       | /properties/defaults/properties/faults/items/anyOf/0/enum
          """)
  void schemaAndParserKnowTheSameNames(String wrong, String pointer) throws IOException {
    JsonNode names = JSON.readTree(SCHEMA).at(pointer);
    String known = mistake(json(LEAST).setAll(json(wrong))).replaceFirst(".*expected one of: ", "");
    assertThat(known.split(", "))
        .containsExactlyInAnyOrderElementsOf(
            names.isArray()
                ? names.valueStream().map(JsonNode::asString).toList()
                : names.propertyNames());
  }

  @Test
  void everyExampleIsAcceptedByBoth() throws IOException {
    List<Path> examples;
    try (Stream<Path> files = Files.walk(Path.of("../../examples"), 3)) {
      examples = files.filter(file -> file.endsWith("assay.yaml")).toList();
    }
    assertThat(examples).hasSizeGreaterThan(2);
    for (Path example : examples) {
      assertThat(Description.read(example).name).isNotEmpty();
      agree(schema(), json(Files.readString(example)));
    }
  }
}
