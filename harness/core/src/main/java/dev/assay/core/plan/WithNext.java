package dev.assay.core.plan;

import java.util.List;
import java.util.Map;

/** Starts the next step without waiting for this one, which needs it to take effect. */
public record WithNext() implements Condition {
  public static final String NAME = "withNext";
  static final Spelling SPELLING =
      new Spelling(
          Place.BEFORE_INJECTION,
          NAME,
          "true|false",
          false,
          List.of(),
          stored -> stored.has(NAME) ? List.of(new WithNext()) : List.of());

  @Override
  public void await(Scene scene, Runnable met) {
    scene.startNext();
    met.run();
  }

  @Override
  public void write(Place place, Map<String, Object> stored) {
    stored.put(NAME, true);
  }
}
