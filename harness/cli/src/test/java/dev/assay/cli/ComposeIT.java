package dev.assay.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.cluster.Deadline;
import dev.assay.cluster.docker.ComposeFile;
import dev.assay.cluster.docker.ContainerEngine;
import dev.assay.cluster.docker.ImageBuilder;
import dev.assay.cluster.docker.UsersContainers;
import dev.assay.cluster.linux.Program;
import dev.assay.core.spi.SystemUnderTest.Image;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three etcd nodes of a Compose file, while the user runs the same project. Every service appends a
 * line to a file of the user when it starts, each through another kind of mount.
 */
@Tag("release")
final class ComposeIT {
  private static final String PROJECT = "users-" + UUID.randomUUID();
  private static final String OPTIONS = "--compose compose.yaml --system etcd";
  private static final String FILE =
      """
      name: PROJECT
      x-node: &node
        image: IMAGE
        restart: always
        labels: [assay.node]
        ports: ["127.0.0.1::2380", "127.0.0.1::2379"]
        command:
          - /bin/sh
          - -ec
          - >
            read first </mine/starts; echo started >>/mine/starts; read me </etc/hostname;
            exec ETCD --name $$me --data-dir /data/etcd
            --listen-client-urls http://0.0.0.0:2379 --advertise-client-urls http://$$me:2379
            --listen-peer-urls http://0.0.0.0:2380 --initial-advertise-peer-urls http://$$me:2380
            --initial-cluster $${MEMBERS:-a=http://a:2380,b=http://b:2380,c=http://c:2380}
      services:
        a: {<<: *node, hostname: a, container_name: PROJECT-a, volumes: ["./a:/mine", "data:/data"]}
        b: {<<: *node, hostname: b, volumes: ["folder:/mine"]}
        c: {<<: *node, hostname: c, volumes_from: ["container:PROJECT-holder"]}
        side:
          <<: *node
          labels: []
          hostname: side
          volumes: ["./side/starts:/mine/starts"]
      volumes:
        data:
        folder: {driver_opts: {type: none, o: bind, device: "FOLDER/b"}}
      """;

  /** Without this file the service side does not start. */
  private static final String OVERRIDE =
      "services: {side: {environment: {MEMBERS: 'side=http://side:2380'}}}";

  private static final List<String> SERVICES = List.of("a", "b", "c", "side");
  private static final List<Bystander> USERS = new ArrayList<>();

  @TempDir private static Path folder;

  /** A running etcd container, and a connection to it that is never reopened. */
  private record Bystander(String container, Socket connection) implements AutoCloseable {
    static Bystander of(String container) throws Exception {
      String addresses = "{{range .NetworkSettings.Networks}}{{.IPAddress}} {{end}}";
      Deadline.Condition serves = () -> docker("logs", container).contains("ready to serve client");
      assertThat(Deadline.in(Duration.ofMinutes(2)).poll(serves)).isTrue();
      String address = docker("inspect", "-f", addresses, container).split(" ", -1)[0];
      Bystander opened = new Bystander(container, new Socket(InetAddress.ofLiteral(address), 2379));
      opened.connection.setSoTimeout(60_000);
      opened.assertAnswers();
      return opened;
    }

    void assertAnswers() throws IOException {
      connection
          .getOutputStream()
          .write("GET /version HTTP/1.1\r\nHost: a\r\n\r\n".getBytes(UTF_8));
      for (int next = 0; next != '}'; next = connection.getInputStream().read()) {
        assertThat(next).as("the answer of %s", container).isNotNegative();
      }
    }

    @Override
    public void close() throws IOException {
      connection.close();
    }
  }

  private static String docker(String... words) throws IOException, InterruptedException {
    return Program.run("", Stream.concat(Stream.of("docker"), Stream.of(words)).toList()).strip();
  }

  private static String compose(String... words) throws Exception {
    List<String> all = new ArrayList<>(List.of("env", "-C", folder.toString()));
    all.addAll(ComposeFile.read(folder.resolve("compose.yaml")).compose());
    all.addAll(List.of(words));
    return Program.run("", all).strip();
  }

  @BeforeAll
  static void startTheUsersProject() throws Exception {
    assumeTrue(
        System.getenv("ASSAY_REQUIRE_DOCKER") != null && Program.isThere("etcd"),
        "needs Docker and etcd");
    assumeTrue(
        Program.isThere("docker")
            && (docker("--help").contains("compose") || Program.isThere("docker-compose")),
        "needs Docker Compose");
    String etcd = Program.path("etcd");
    List<Path> programs = List.of(Path.of("/bin/sh"), Path.of(etcd));
    String image;
    try (ContainerEngine engine = ContainerEngine.open()) {
      Image parts = new Image("assay-etcd", false, List.of(), List.of(), programs, List.of());
      image = ImageBuilder.ensure(engine, parts, folder);
    }
    for (String name : SERVICES) {
      Files.writeString(Files.createDirectory(folder.resolve(name)).resolve("starts"), "mine\n");
    }
    Files.writeString(folder.resolve("compose.override.yaml"), OVERRIDE);
    Files.writeString(
        folder.resolve("compose.yaml"),
        FILE.replace("PROJECT", PROJECT)
            .replace("IMAGE", image)
            .replace("ETCD", etcd)
            .replace("FOLDER", folder.toString()));
    docker("create", "--name", PROJECT + "-holder", "-v", folder + "/c:/mine", image, "/bin/sh");
    compose("up", "--detach");
    for (String container : compose("ps", "--quiet").lines().toList()) {
      USERS.add(Bystander.of(container));
    }
    assertThat(USERS).hasSameSizeAs(SERVICES);
  }

  @AfterEach
  void theUsersProjectIsUnharmed() throws IOException {
    for (Bystander each : USERS) {
      each.assertAnswers();
    }
    for (String name : SERVICES) {
      assertThat(folder.resolve(name, "starts")).hasContent("mine\nstarted\n");
    }
  }

  @AfterAll
  static void removeTheUsersProject() throws Exception {
    for (Bystander each : USERS) {
      each.close();
    }
    if (Files.exists(folder.resolve("compose.yaml"))) {
      compose("down", "--volumes", "--timeout", "0");
      docker("rm", PROJECT + "-holder");
    }
  }

  private static void assertNothingIsLeft(Process harness) throws Exception {
    for (String listing : List.of("container ls -a", "volume ls", "network ls")) {
      assertThat(docker((listing + " --format {{.Labels}}").split(" ")))
          .doesNotContain("dev.assay.run=" + harness.pid() + "-");
    }
  }

  /** The run's copy of the service that is no node. */
  private static Bystander side(PausedRun run) throws Exception {
    String name = "name=assay-" + run.harness().pid() + "-.*side";
    run.await(() -> !docker("ps", "-qf", name).isEmpty());
    return Bystander.of(docker("ps", "-qf", name));
  }

  private static void assertUnharmed(Bystander side) throws Exception {
    side.assertAnswers();
    docker("cp", side.container() + ":/mine/starts", folder + "/copied");
    assertThat(folder.resolve("copied")).hasContent("mine\nstarted\nstarted\n");
  }

  @Test
  void partitionsAreProvenAndNothingIsLeft() throws Exception {
    String faults = " --faults partition-leader --time-limit 8s --rate 50 --seed 1";
    Process harness = AssayProcess.begin(folder, ("run " + OPTIONS + faults).split(" "));
    AssayProcess run = AssayProcess.await(folder, harness);
    assertThat(run.exitCode()).as(run.out() + run.err()).isZero();
    assertThat(run.out()).contains("proven (partition-leader)");
    assertThat(folder.resolve("results/latest/junit.xml"))
        .content()
        .contains("--compose " + folder.toRealPath());
    assertThat(run.err()).contains("compose.override.yaml", "port 2379", "/a may be inconsistent");
    assertNothingIsLeft(harness);
  }

  @Test
  void noFaultHarmsAnotherServiceAndCtrlCRemovesOnlyTheCopy() throws Exception {
    try (PausedRun run =
            PausedRun.begin(folder, UsersContainers.capabilities().actions(), OPTIONS);
        Bystander side = side(run)) {
      run.awaitPause();
      assertUnharmed(side);
      run.pressCtrlC();
      assertNothingIsLeft(run.harness());
    }
  }

  @Test
  void theCleanupAfterAKillRemovesOnlyTheCopy() throws Exception {
    try (PausedRun run = PausedRun.begin(folder, Set.of(), OPTIONS)) {
      run.awaitPause();
      run.kill();
      run.clean();
      assertNothingIsLeft(run.harness());
    }
  }
}
