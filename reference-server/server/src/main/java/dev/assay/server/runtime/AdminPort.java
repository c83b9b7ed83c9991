package dev.assay.server.runtime;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletionException;
import java.util.concurrent.RejectedExecutionException;

/**
 * The HTTP admin port. {@code /health} is 200 while the node responds and {@code /ready} while it
 * serves; {@code /metrics} is for Prometheus, and {@code /commands/ruok} is as in ZooKeeper.
 */
record AdminPort(Monitor monitor) {
  private static final int OK = 200;
  private static final int UNAVAILABLE = 503;

  /** Starts the server; throws {@link StartFailure} if the address cannot be bound. */
  HttpServer open(Address address) {
    try {
      HttpServer server = HttpServer.create(address.resolved(), 0);
      server.setExecutor(task -> Thread.ofVirtual().start(task));
      server.createContext("/", this::handle);
      server.start();
      return server;
    } catch (IOException | IllegalArgumentException e) {
      throw new StartFailure(
          StartFailure.UNAVAILABLE,
          "cannot open the admin port on %s: %s".formatted(address, e.getMessage()));
    }
  }

  private void handle(HttpExchange exchange) throws IOException {
    try {
      Monitor.Seen seen = monitor.look();
      switch (exchange.getRequestURI().getPath()) {
        case "/health" -> answer(exchange, OK, seen.line());
        case "/ready" -> answer(exchange, seen.serving() ? OK : UNAVAILABLE, seen.line());
        case "/metrics" ->
            answer(
                exchange,
                OK,
                Monitor.lines(monitor.metrics(seen), "# TYPE %1$s gauge%n%1$s %2$s%n"));
        case "/commands/ruok" -> answer(exchange, OK, "{\"command\":\"ruok\",\"error\":null}");
        default ->
            answer(exchange, 404, "no such path; try /health, /ready, /metrics, /commands/ruok");
      }
    } catch (CompletionException | RejectedExecutionException late) {
      answer(exchange, UNAVAILABLE, "the node is not responding");
    } finally {
      exchange.close();
    }
  }

  private static void answer(HttpExchange exchange, int code, String text) throws IOException {
    byte[] bytes = (text.stripTrailing() + "\n").getBytes(StandardCharsets.UTF_8);
    exchange.getResponseHeaders().set("Content-Type", "text/plain; version=0.0.4; charset=utf-8");
    exchange.sendResponseHeaders(code, bytes.length);
    exchange.getResponseBody().write(bytes);
  }
}
