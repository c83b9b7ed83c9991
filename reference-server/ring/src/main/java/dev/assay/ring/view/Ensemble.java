package dev.assay.ring.view;

import java.util.List;
import java.util.regex.Pattern;

/**
 * One ensemble of a ring. Its name is its identity and places it on the ring; its share is
 * proportional to its weight. {@code servers} are its client addresses (host:port), empty for a
 * hypothetical ensemble.
 */
public record Ensemble(String name, int weight, List<String> servers) {
  static final int MAX_WEIGHT = 100;

  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,63}");
  private static final Pattern SERVER = Pattern.compile("[^\\s,=]{1,255}:[0-9]{1,5}");

  /** Throws {@link IllegalArgumentException} for an invalid name, weight or address. */
  public Ensemble {
    servers = List.copyOf(servers);
    if (!NAME.matcher(name).matches()) {
      throw new IllegalArgumentException(
          "invalid ensemble name '%s': use up to 64 letters, digits, dots, - and _"
              .formatted(name));
    }
    if (weight < 1 || weight > MAX_WEIGHT) {
      throw new IllegalArgumentException(
          "ensemble %s has weight %d; the weight must be 1 to %d"
              .formatted(name, weight, MAX_WEIGHT));
    }
    for (String server : servers) {
      if (!SERVER.matcher(server).matches()) {
        throw new IllegalArgumentException("'%s' is not host:port".formatted(server));
      }
    }
  }
}
