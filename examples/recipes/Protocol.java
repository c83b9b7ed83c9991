import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Assay's lines of JSON, for the client programs in Java. See docs/reference/clients.md. */
final class Protocol {
  private Protocol() {}

  /** One operation. Keys and values need no escapes, so a pattern can read them. */
  record Request(String line) {
    String field(String name) {
      Matcher found = Pattern.compile("\"" + name + "\":\"?(\\[[^]]*]|[^,\"}]*)").matcher(line);
      return found.find() ? found.group(1) : "";
    }

    String key() {
      return field("key");
    }

    String value() {
      return field("value");
    }

    /** The second number of the value of {@code acquire-permit}. */
    int permits() {
      return Integer.parseInt(value().replaceAll(".*,|]", ""));
    }

    /** How long it may wait for a lock. A probe states no time. */
    long waitMillis() {
      return field("waitMillis").isEmpty() ? 2_000 : Long.parseLong(field("waitMillis"));
    }
  }

  /** Returns the fields of a completion. Any exception is an unknown outcome. */
  interface Handler {
    String perform(String f, Request request) throws Exception;
  }

  static final String OK = ok("null");
  static final String HELD = fail("held");
  static final String EXPIRED = fail("expired");

  static String ok(Object json) {
    return "\"type\":\"ok\",\"value\":" + json;
  }

  static String fail(String error) {
    return "\"type\":\"fail\",\"error\":\"" + error + "\"";
  }

  /** Prints the greeting for these operations, and performs requests until the input ends. */
  static void serve(String operations, Handler handler) throws IOException {
    System.out.println("{\"operations\":[\"" + operations.replace(" ", "\",\"") + "\"]}");
    var in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    for (String line = in.readLine(); line != null; line = in.readLine()) {
      var request = new Request(line);
      String completion;
      try {
        completion = handler.perform(request.field("f"), request);
      } catch (Exception e) {
        completion =
            "\"type\":\"info\",\"error\":\"" + e.toString().replaceAll("[^\\w:./-]+", " ") + "\"";
      }
      System.out.println("{\"id\":" + request.field("id") + "," + completion + "}");
    }
    Runtime.getRuntime().halt(0);
  }
}
