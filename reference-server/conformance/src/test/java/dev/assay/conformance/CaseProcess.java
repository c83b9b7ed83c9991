package dev.assay.conformance;

import java.io.File;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/** Runs cases of one class in a virtual machine of its own. */
final class CaseProcess {
  private static final long LIMIT_MINUTES = 30;

  /** Who may do all: the password that ZooKeeper's tests know. */
  private static final String SUPER_USER = "super:D/InIHSb7yEEbrWz8b9l71RjZJU=";

  /**
   * The cases were written for a server in their own process, and some need a restart within a
   * session's 5 s. A new JVM takes longer if it competes with other tests. With autogroups, Linux
   * first divides the CPU among sessions, and every node of those tests has its own. So the cases
   * get a session too, with a higher priority. Without the privilege, this only prints warnings.
   */
  private static final List<String> HIGH_PRIORITY =
      List.of("setsid", "sh", "-c", "echo -8 >/proc/self/autogroup; exec nice -n -8 \"$@\"", "sh");

  private static final List<String> LAUNCHER =
      List.of(
          "org.junit.platform.console.ConsoleLauncher",
          "execute",
          "--disable-banner",
          "--disable-ansi-colors",
          "--details=verbose",
          "--config=junit.jupiter.execution.timeout.thread.mode.default=SEPARATE_THREAD");

  private final ServerKind server;
  private final int nodes;

  /** A part of the ports that tests take, so that classes can run side by side. */
  private final int share;

  private final int shares;

  CaseProcess(ServerKind server, int nodes, int share, int shares) {
    this.server = server;
    this.nodes = nodes;
    this.share = share;
    this.shares = shares;
  }

  /** Why each failed, by its name; an empty text for those that passed. */
  Map<String, String> run(String type, List<ClientCase> cases, Path folder)
      throws IOException, InterruptedException {
    Path work = Files.createDirectories(folder.resolve("work"));
    Path out = folder.resolve("out.txt");
    Process process =
        new ProcessBuilder(words(type, cases, folder, work))
            .directory(work.toFile())
            .redirectErrorStream(true)
            .redirectOutput(out.toFile())
            .start();
    try {
      if (!process.waitFor(LIMIT_MINUTES, TimeUnit.MINUTES)) {
        throw new IOException(type + " does not end; see " + out);
      }
    } finally {
      process.destroyForcibly();
    }
    Map<String, String> ended = new HashMap<>();
    try (DirectoryStream<Path> reports = Files.newDirectoryStream(folder, "TEST-*.xml")) {
      for (Path report : reports) {
        read(report, ended);
      }
    }
    return ended;
  }

  private List<String> words(String type, List<ClientCase> cases, Path folder, Path work)
      throws IOException {
    List<String> words = new ArrayList<>(HIGH_PRIORITY);
    words.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    words.addAll(
        List.of(
            "-Xmx1g",
            "-XX:TieredStopAtLevel=1",
            "-XX:+UseSerialGC",
            "-javaagent:" + agent(folder),
            "-Djava.io.tmpdir=" + work,
            "-Dbuild.test.dir=" + work,
            "-Dtest.junit.threads=" + shares,
            "-Dzookeeper.junit.threadid=" + (share + 1),
            "-Dzookeeper.extendedTypesEnabled=true",
            "-Dzookeeper.DigestAuthenticationProvider.superDigest=" + SUPER_USER,
            "-D" + ExternalServer.COMMAND + "=" + String.join("\n", server.words()),
            "-D" + ExternalServer.NODES + "=" + nodes,
            "-D" + ExternalServer.LOG + "=" + folder.resolve("server.log")));
    if (type.endsWith(".BufferSizeTest")) {
      // It sets this in its own process when its server is started already.
      words.add("-Djute.maxbuffer=100");
    }
    Optional.ofNullable(System.getProperty(ExternalServer.BROADCAST))
        .ifPresent(name -> words.add("-D" + ExternalServer.BROADCAST + "=" + name));
    words.addAll(List.of("-cp", System.getProperty("java.class.path")));
    words.addAll(LAUNCHER);
    // Some of Curator's cases wait for several sessions to expire. Their time varies on any server:
    // injectSessionExpiration() races with Curator's close(), which ends a session at once only
    // if it wins. Five sessions of 15 s therefore take between 1 and 80 s.
    String limit = type.contains(".curator.") ? "300s" : "60s";
    words.add("--config=junit.jupiter.execution.timeout.default=" + limit);
    words.add("--reports-dir=" + folder);
    cases.stream()
        .map(ClientCase::selector)
        .distinct()
        .forEach(method -> words.add("--select-method=" + method));
    return words;
  }

  /** A jar that only names the agent; its class is on the class path. */
  private static Path agent(Path folder) throws IOException {
    Manifest manifest = new Manifest();
    manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
    manifest.getMainAttributes().putValue("Premain-Class", ServerAgent.class.getName());
    Path jar = folder.resolve("agent.jar");
    try (JarOutputStream _ = new JarOutputStream(Files.newOutputStream(jar), manifest)) {
      return jar;
    }
  }

  private static void read(Path report, Map<String, String> ended) throws IOException {
    NodeList cases;
    try {
      cases =
          DocumentBuilderFactory.newDefaultInstance()
              .newDocumentBuilder()
              .parse(new File(report.toString()))
              .getElementsByTagName("testcase");
    } catch (ParserConfigurationException | SAXException e) {
      throw new IOException("cannot read " + report, e);
    }
    for (int i = 0; i < cases.getLength(); i++) {
      if (cases.item(i) instanceof Element each) {
        ended.put(each.getAttribute("name"), reason(each));
      }
    }
  }

  private static String reason(Element testCase) {
    NodeList parts = testCase.getChildNodes();
    for (int i = 0; i < parts.getLength(); i++) {
      Node part = parts.item(i);
      if (List.of("failure", "error", "skipped").contains(part.getNodeName())) {
        String text = part.getTextContent().strip();
        return part.getNodeName() + ": " + text.substring(0, Math.min(text.length(), 1_000));
      }
    }
    return "";
  }
}
