package dev.assay.history.fault;

import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The names of maintenance actions among the kinds of fault. The action {@code compact} is the kind
 * {@code action-compact} in plans and histories, so each action is selected, counted and shrunk by
 * itself. All of them have the definition {@link FaultKind#ACTION}.
 */
public final class ActionNames {
  /** The pattern of an action's own name, and the same in words. */
  public static final String FORM = "[a-z][a-z0-9-]{0,29}";

  public static final String FORM_TEXT =
      "a lower-case letter, then up to 29 letters, digits and dashes";

  /** The parameter with the seeded number from which an action makes its own choices. */
  public static final String CHOICE = "choice";

  public static final int CHOICES = 1_000_000;

  private static final String PREFIX = "action-";
  private static final Pattern KIND = Pattern.compile(PREFIX + FORM);

  private ActionNames() {}

  public static boolean isAction(String kind) {
    return kind.startsWith(PREFIX) && KIND.matcher(kind).matches();
  }

  public static String kind(String name) {
    return PREFIX + name;
  }

  /** The action's own name; the kind must be that of an action. */
  public static String name(String kind) {
    return kind.substring(PREFIX.length());
  }

  public static List<String> among(Collection<String> kinds) {
    return kinds.stream().filter(ActionNames::isAction).toList();
  }

  public static List<String> without(Collection<String> kinds) {
    return kinds.stream().filter(kind -> !isAction(kind)).toList();
  }

  /** These kinds and the actions among the {@code others}, sorted. */
  public static List<String> added(List<String> kinds, List<String> others) {
    List<String> actions = among(others);
    return actions.isEmpty()
        ? kinds
        : Stream.concat(kinds.stream(), actions.stream()).distinct().sorted().toList();
  }
}
