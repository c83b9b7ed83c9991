package dev.assay.batch.serve;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryJson;
import dev.assay.checker.history.HistoryException;
import dev.assay.cluster.EnvironmentException;
import dev.assay.cluster.reaper.Reaper;
import dev.assay.core.run.PrivateFiles;
import dev.assay.engine.JsonText;
import dev.assay.engine.Stopwatch;
import dev.assay.report.history.RunProgress;
import dev.assay.report.results.Build;
import dev.assay.report.results.ComparePage;
import dev.assay.report.results.Comparison;
import dev.assay.report.results.ResultsPage;
import dev.assay.report.results.ResultsScan;
import dev.assay.report.results.ResultsScan.Results;
import dev.assay.report.results.RunSummary;
import dev.assay.report.results.RunSummary.Standing;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.json.JsonMapper;

/**
 * Serves a folder of results at 127.0.0.1. It answers only GET and HEAD, and only requests that
 * name this address as their host, which defeats DNS rebinding.
 */
public final class ResultsServer implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ResultsServer.class);
  private static final JsonMapper JSON = JsonMapper.builder().build();

  private final Path root;
  private final ResultsScan scan;
  private final HttpServer http;
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

  /** The runs in progress, by folder. */
  private final Map<Path, Tail> tails = new TreeMap<>();

  private ResultsServer(Path root, int port) throws IOException {
    this.root = root;
    this.scan = new ResultsScan(root, Reaper::lives);
    try {
      http = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), port), 0);
    } catch (BindException taken) {
      throw new EnvironmentException(
          "port %d of 127.0.0.1 is in use or not permitted (%s); choose another with --port"
              .formatted(port, taken.getMessage()));
    }
  }

  /** Listens on a port, or a free one for 0. Throws {@link EnvironmentException} if it is taken. */
  public static ResultsServer start(Path results, int port) throws IOException {
    ResultsServer server = new ResultsServer(results.toRealPath(), port);
    server.http.setExecutor(server.threads);
    server.http.createContext("/", server::handle);
    // Warm up the scan and the page, so that the first response is as fast as later ones.
    var _ = ResultsPage.served(server.look(), server.root);
    server.http.start();
    return server;
  }

  public int port() {
    return http.getAddress().getPort();
  }

  /** The URL of the list of runs. */
  public String address() {
    return "http://127.0.0.1:" + port() + "/";
  }

  @Override
  public void close() {
    http.stop(0);
    threads.shutdownNow();
  }

  private void handle(HttpExchange exchange) {
    try (exchange) {
      Answer answer;
      try {
        answer = answer(exchange);
      } catch (IOException | RuntimeException failed) {
        LOG.warn("cannot answer {}", exchange.getRequestURI(), failed);
        answer = Answer.refusal(500, "Internal error; see the output of assay serve.");
      }
      answer.send(exchange);
    } catch (IOException gone) {
      LOG.debug("the browser disconnected", gone);
    }
  }

  private Answer answer(HttpExchange exchange) throws IOException {
    if (!Set.of("GET", "HEAD").contains(exchange.getRequestMethod())) {
      exchange.getResponseHeaders().set("Allow", "GET, HEAD");
      return Answer.refusal(405, "Only GET and HEAD are supported.");
    }
    String host = String.valueOf(exchange.getRequestHeaders().getFirst("Host"));
    if (!Set.of("127.0.0.1:" + port(), "localhost:" + port()).contains(host)) {
      return Answer.refusal(421, "The URL's host name must be 127.0.0.1 or localhost.");
    }
    return switch (Objects.toString(exchange.getRequestURI().getPath(), "")) {
      case "/", "/index.html" -> Answer.page(ResultsPage.served(look(), root), true);
      case "/live.json" -> Answer.json(live());
      case "/compare" -> compared(Objects.toString(exchange.getRequestURI().getRawQuery(), ""));
      case String other -> shared(other);
    };
  }

  private Results look() throws IOException {
    synchronized (scan) {
      return scan.look();
    }
  }

  private synchronized String live() throws IOException {
    Results results = look();
    List<Path> running =
        results.runs().stream()
            .filter(run -> run.standing() == Standing.RUNNING)
            .map(RunSummary::folder)
            .toList();
    tails.keySet().retainAll(running);
    running.forEach(run -> tails.computeIfAbsent(run, _ -> new Tail()));
    List<Map<String, Object>> runs = new ArrayList<>();
    for (Map.Entry<Path, Tail> run : tails.entrySet()) {
      RunProgress.Now now = run.getValue().read(run.getKey().resolve("history.jsonl"));
      runs.add(JsonText.fields(now));
      runs.getLast().putAll(Map.of("path", relative(run.getKey()), "faults", now.underWay()));
      runs.getLast().keySet().removeAll(Set.of("turning", "silent"));
    }
    int judged = results.runs().size() - running.size();
    String listed = judged + " " + results.builds().stream().map(Build::standing).toList();
    return JSON.writeValueAsString(
        Map.of("builds", running(results), "runs", runs, "listed", listed));
  }

  /** The suites and searches in progress. A page is empty until it has been written. */
  private List<Map<String, String>> running(Results results) {
    return results.builds().stream()
        .filter(it -> it.standing() == Standing.RUNNING)
        .map(
            it -> Map.of("path", relative(it.folder()), "page", it.page(), "progress", it.reason()))
        .toList();
  }

  private String relative(Path file) {
    return root.relativize(file).toString();
  }

  private Answer compared(String rawQuery) {
    Optional<Path> first = run(rawQuery, "a=");
    Optional<Path> second = run(rawQuery, "b=");
    if (first.isEmpty() || second.isEmpty()) {
      return Answer.refusal(404, "To compare two runs, use /compare?a=RUN&b=RUN.");
    }
    try {
      Comparison comparison = Comparison.read(first.get(), second.get());
      return Answer.page(ComparePage.text(comparison, this::relative), false);
    } catch (IOException | HistoryException | IllegalArgumentException unreadable) {
      return Answer.refusal(404, "Cannot read one of the runs: " + unreadable.getMessage());
    }
  }

  /** The query is that of a parsed URI, so its escapes are well-formed. */
  private Optional<Path> run(String rawQuery, String key) {
    return Stream.of(rawQuery.split("&", -1))
        .filter(pair -> pair.startsWith(key))
        .findFirst()
        .flatMap(
            pair -> find(URLDecoder.decode(pair.substring(key.length()), StandardCharsets.UTF_8)))
        .filter(Files::isDirectory);
  }

  private Answer shared(String path) throws IOException {
    Path file = find(path).orElse(null);
    if (file == null) {
      return Answer.refusal(404, "No such file in the results folder.");
    }
    if (PrivateFiles.isPrivate(root, file)) {
      return Answer.refusal(403, "This may hold a secret, so it is not served; open it on disk.");
    }
    if (!Files.isDirectory(file)) {
      return Answer.file(file);
    }
    // A listing's links are relative, so its path must end with a slash.
    return path.endsWith("/")
        ? Answer.listing(file, path)
        : Answer.moved("/" + path.replaceAll("^/+", "") + "/");
  }

  /**
   * Resolves a decoded path and all symbolic links in it. Finds nothing outside the root, no name
   * that begins with a dot, and no pipe or device, which could block a reader forever.
   */
  private Optional<Path> find(String path) {
    if (("/" + path).contains("/.") || path.contains("\\")) {
      return Optional.empty();
    }
    try {
      return Optional.of(Path.of(root.toString(), path).toRealPath())
          .filter(real -> real.startsWith(root))
          .filter(real -> Files.isRegularFile(real) || Files.isDirectory(real));
    } catch (IOException | InvalidPathException absent) {
      return Optional.empty();
    }
  }

  /** Follows a growing history, and reads each complete line once. */
  private static final class Tail {
    private final RunProgress progress = new RunProgress();
    private long offset;
    private boolean broken;
    private long lastNanos;
    private Stopwatch sinceLast = new Stopwatch();

    RunProgress.Now read(Path history) throws IOException {
      long before = offset;
      try (InputStream in = Files.newInputStream(history)) {
        in.skipNBytes(offset);
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        byte[] chunk = new byte[1 << 16];
        for (int count = in.read(chunk); count > 0 && !broken; count = in.read(chunk)) {
          for (int i = 0; i < count; i++) {
            line.write(chunk[i]);
            if (chunk[i] == '\n') {
              offset += line.size();
              Entry entry = EntryJson.parse(line.toString(StandardCharsets.UTF_8));
              progress.seen(entry);
              lastNanos = entry.time();
              sinceLast = new Stopwatch();
              line.reset();
            }
          }
        }
      } catch (NoSuchFileException | EOFException notYet) {
        // The run has not written that far.
      } catch (HistoryException foreign) {
        broken = true;
      }
      if (offset == before) {
        progress.advance(lastNanos + sinceLast.nanos());
      }
      return progress.now();
    }
  }
}
