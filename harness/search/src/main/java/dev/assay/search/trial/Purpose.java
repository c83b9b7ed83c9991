package dev.assay.search.trial;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/** Why a trial is run. Journals store these names. */
public enum Purpose {
  LEARN("learning"),
  STATE("crash states"),
  CRASH("live crashes"),
  MIX("mixed faults"),
  @JsonProperty("SWARM")
  CHAINS("chains"),
  @JsonProperty("DEVIATE")
  WALKS("walks"),
  /** Only in the benchmark, as its baseline. */
  UNIFORM("uniform faults"),
  ALONE("single nodes"),
  SNAPSHOTS("snapshots"),
  MEMBERS("membership changes"),
  START("first starts"),
  LEASE("leases"),
  COVER("situations"),
  REPLAY("replays"),
  /** All runs that shrink a finding. In older journals, one such run. */
  SHRINK("shrinking"),
  /** Only in older journals. */
  VARY("mixed faults"),
  /** Only in older journals. */
  DIAGNOSE("shrinking");

  private final String source;

  Purpose(String source) {
    this.source = source;
  }

  /** Its generator's name for the user. */
  public String source() {
    return source;
  }

  /** The generator of a purpose as a journal stores it, or that name if this version lacks it. */
  public static String sourceOf(String stored) {
    return Stream.of(values())
        .filter(each -> each.word().equalsIgnoreCase(stored))
        .map(Purpose::source)
        .findFirst()
        .orElse(stored);
  }

  /** Its name among the trials in {@code explore.json}. */
  public String word() {
    return this == CHAINS ? "swarm" : this == WALKS ? "deviate" : name().toLowerCase(Locale.ROOT);
  }

  /** Whether it belongs to the crash search. */
  public boolean searchesCrashes() {
    return this == LEARN || this == STATE || this == CRASH;
  }

  /** Whether its trials on real time search with faults that need idle processors. */
  public boolean dependsOnTiming() {
    return Set.of(CHAINS, MEMBERS, START, SNAPSHOTS, CRASH, MIX, LEASE, COVER).contains(this);
  }
}
