package dev.assay.server.broadcast;

import dev.assay.server.bytes.ByteReader;
import dev.assay.server.bytes.ByteWriter;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The members of an ensemble, each with the value of its {@code server.N} line.
 *
 * @param version the position of the entry that chose it; 0 if it comes from a server's file
 * @param token distinguishes it from other proposals for that position
 */
public record Configuration(long version, long token, SortedMap<Integer, String> servers) {
  /** That of a standalone server. */
  public static final Configuration NONE = new Configuration(0, 0, new TreeMap<>());

  /** Keeps a leader within its limit of links. */
  static final int MOST_SERVERS = 48;

  private static final String HOST = "(?:[\\w.-]{1,253}|\\[[\\w:.%]{2,64}])";
  private static final String PORT =
      "(?:[1-5]?\\d{1,4}|6[0-4]\\d{3}|65[0-4]\\d\\d|655[0-2]\\d|6553[0-5])";
  private static final Pattern LINE =
      Pattern.compile(
          "(%1$s:%2$s:%2$s)(?::(participant|observer))?((?:;(?:(?:%1$s:)?%2$s)?){0,2})"
              .formatted(HOST, PORT),
          Pattern.CASE_INSENSITIVE);
  private static final Pattern JOINING = Pattern.compile("(?:server\\.)?(\\d{1,9})\\s*=\\s*(.*)");

  /** What separates a key from its value in a properties file. */
  private static final String SEPARATOR = "(?:\\s*[=:]|\\s)\\s*+";

  private static final Pattern MEMBER = Pattern.compile("server\\.(\\d{1,9})" + SEPARATOR + "(.*)");
  private static final Pattern VERSION =
      Pattern.compile("version" + SEPARATOR + "\\p{XDigit}{1,16}");

  public Configuration {
    servers = Collections.unmodifiableSortedMap(new TreeMap<>(servers));
  }

  public List<Integer> voters() {
    return servers.keySet().stream().filter(this::votes).toList();
  }

  public List<Integer> observers() {
    return servers.keySet().stream().filter(node -> !votes(node)).toList();
  }

  private boolean votes(int node) {
    return servers.getOrDefault(node, "").split(";", 2)[0].endsWith(":participant");
  }

  /** Whether these nodes include a majority of the voters. */
  public boolean hasQuorum(Collection<Integer> nodes) {
    List<Integer> voters = voters();
    return 2 * voters.stream().filter(nodes::contains).count() > voters.size();
  }

  /** This proposal at a position. */
  public Configuration at(long position) {
    return new Configuration(position, token, servers);
  }

  /**
   * Applies the arguments of {@code reconfig}; throws {@link IllegalArgumentException} if they are
   * malformed, or would move a member to another address.
   *
   * @param joining comma-separated {@code server.N=...} or {@code N=...}
   * @param leaving comma-separated ids
   * @param whole the text of a dynamic configuration file, in which a comma also ends a line
   */
  public Configuration changed(String joining, String leaving, String whole, long newToken) {
    require(
        whole.isBlank() != (joining.isBlank() && leaving.isBlank()),
        "give either a change or all members");
    SortedMap<Integer, String> next = whole.isBlank() ? new TreeMap<>(servers) : new TreeMap<>();
    items(leaving).forEach(id -> next.remove(Integer.valueOf(id)));
    for (String item : whole.isBlank() ? items(joining) : memberLines(whole)) {
      Matcher server = (whole.isBlank() ? JOINING : MEMBER).matcher(item);
      require(server.matches(), "not server.N=...");
      int id = Integer.parseInt(server.group(1));
      String line = normalised(server.group(2));
      require(
          address(servers.getOrDefault(id, line)).equals(address(line)), "a member cannot move");
      next.put(id, line);
    }
    require(next.size() <= MOST_SERVERS, "too many servers");
    require(
        next.values().stream().map(Configuration::address).distinct().count() == next.size(),
        "two servers share an address");
    return new Configuration(0, newToken, next);
  }

  private static List<String> items(String list) {
    String[] items = list.split(",", 2 * MOST_SERVERS);
    return Stream.of(items).map(String::strip).filter(item -> !item.isEmpty()).toList();
  }

  /**
   * The lines of a properties file, without comments and escapes. As in ZooKeeper, a {@code
   * version} line is ignored: only the request's own version makes a change conditional.
   */
  private static List<String> memberLines(String file) {
    String text =
        file.replace(',', '\n')
            .replaceAll("(?m)^\\h*+[#!].*", "")
            .replaceAll("\\\\\\R\\h*+", "")
            .replaceAll("\\\\(\\p{Punct})", "$1");
    return Stream.of(text.split("\\R", -1))
        .map(String::strip)
        .filter(line -> !line.isEmpty() && !VERSION.matcher(line).matches())
        .toList();
  }

  /** The line with an explicit role; throws {@link IllegalArgumentException} if it is malformed. */
  static String normalised(String line) {
    Matcher parts = LINE.matcher(line);
    require(parts.matches(), "not host:port:port");
    String role = Objects.requireNonNullElse(parts.group(2), "participant");
    return parts.group(1) + ":" + role.toLowerCase(Locale.ROOT) + parts.group(3);
  }

  private static String address(String line) {
    return line.replaceFirst(":(participant|observer)(;.*)?$", "");
  }

  private static void require(boolean holds, String otherwise) {
    if (!holds) {
      throw new IllegalArgumentException(otherwise);
    }
  }

  /** The members in the format of {@code /zookeeper/config}; empty if there are none. */
  public String text() {
    StringBuilder text = new StringBuilder();
    servers.forEach((id, line) -> {
      String[] parts = line.split(";", -1);
      String client = parts.length > 1 ? parts[1] : "";
      String host = client.isEmpty() ? "" : client.contains(":") ? ";" : ";0.0.0.0:";
      text.append("server." + id + "=" + parts[0] + host + client + "\n");
    });
    return version == 0 && servers.isEmpty() ? "" : text + "version=" + Long.toHexString(version);
  }

  public void write(ByteWriter out) {
    out.int64(version).int64(token).int32(servers.size());
    servers.forEach((id, line) -> out.int32(id).string(line));
  }

  /** Throws {@link IllegalArgumentException} on malformed bytes. */
  public static Configuration read(ByteReader in) {
    long version = in.int64();
    long token = in.int64();
    SortedMap<Integer, String> servers = new TreeMap<>();
    for (int left = in.count(2 * Integer.BYTES); left > 0; left--) {
      servers.put(in.int32(), in.string());
    }
    return new Configuration(version, token, servers);
  }

  /**
   * A change in the log. It names the old members too, since a new server's file may differ from
   * them.
   */
  public record Change(Configuration from, Configuration to) {
    public Change at(long position) {
      return new Change(from, to.at(position));
    }
  }
}
