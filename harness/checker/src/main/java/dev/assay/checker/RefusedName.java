package dev.assay.checker;

/** The refusal of a name that the user wrote, so that a caller can say where it stands. */
public final class RefusedName extends IllegalArgumentException {
  private static final long serialVersionUID = 1L;

  private final String name;

  public RefusedName(String name, String message) {
    super(message);
    this.name = name;
  }

  public String name() {
    return name;
  }
}
