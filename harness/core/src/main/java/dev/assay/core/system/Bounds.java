package dev.assay.core.system;

import dev.assay.core.run.Arguments;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The most that a node, with its hooks and children, or a client program may use. It is an ability
 * of a {@link ServerDefinition}.
 *
 * @param given the bounds that the user has set; the others have their defaults
 */
public record Bounds(Map<Resource, Long> given) {
  /** The environment variable that sets bounds, such as {@code memory=16g,processes=5000}. */
  public static final String VARIABLE = "ASSAY_BOUNDS";

  /** A count of processes and threads, or a number of bytes. */
  public enum Resource {
    PROCESSES,
    MEMORY,
    LOG,
    DISK;

    /** Its key in a description and in {@link #VARIABLE}. */
    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }

    public static List<String> words() {
      return Stream.of(values()).map(Resource::word).toList();
    }

    /** Throws {@link IllegalArgumentException} if the text is no amount of this resource. */
    public long parse(String text) {
      boolean count = this == PROCESSES;
      Arguments.refuse(
          !text.matches("[1-9]\\d{0,5}" + (count ? "" : "[kmg]")),
          "expected %s, not '%.60s'"
              .formatted(
                  count ? "a whole number from 1 to 999999" : "a size, such as 512m or 16g", text));
      int unit = 1 + "kmg".indexOf(text.charAt(text.length() - 1));
      return Long.parseLong(text.replaceAll("\\D", "")) << (10 * unit);
    }
  }

  public Bounds {
    given = Map.copyOf(given);
  }

  /** A server's bounds: those of its definition, then those of {@link #VARIABLE}. */
  public static Bounds of(ServerDefinition server) {
    Bounds outer = parse(System.getenv().getOrDefault(VARIABLE, ""));
    return server.ability(Bounds.class).map(outer::overriddenBy).orElse(outer);
  }

  /** Parses a value of {@link #VARIABLE}, or throws {@link IllegalArgumentException}. */
  public static Bounds parse(String text) {
    Map<Resource, Long> given = new EnumMap<>(Resource.class);
    for (String pair : text.isEmpty() ? new String[0] : text.split(",", -1)) {
      String[] parts = pair.strip().split("=", 2);
      int index = Resource.words().indexOf(parts[0]);
      Arguments.refuse(
          parts.length < 2 || index < 0,
          "%s: expected KEY=VALUE with one of the keys %s, not '%.60s'"
              .formatted(VARIABLE, String.join(", ", Resource.words()), pair));
      try {
        Resource resource = Resource.values()[index];
        given.put(resource, resource.parse(parts[1]));
      } catch (IllegalArgumentException wrong) {
        throw new IllegalArgumentException(
            "%s: %s: %s".formatted(VARIABLE, parts[0], wrong.getMessage()), wrong);
      }
    }
    return new Bounds(given);
  }

  public Bounds overriddenBy(Bounds inner) {
    Map<Resource, Long> all = new EnumMap<>(Resource.class);
    all.putAll(given);
    all.putAll(inner.given);
    return new Bounds(all);
  }

  /**
   * The bound on a machine with this much memory. A JVM sizes its heap to a quarter of the
   * machine's memory, so no fixed default would suit all machines.
   */
  public long limit(Resource resource, long machineBytes) {
    long usual =
        switch (resource) {
          case PROCESSES -> 2_000;
          case MEMORY -> machineBytes / 2;
          case LOG -> 1L << 30;
          case DISK -> 10L << 30;
        };
    return given.getOrDefault(resource, usual);
  }
}
