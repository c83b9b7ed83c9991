package dev.assay.checker.set;

import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.set.SetChecker.Element;
import dev.assay.checker.verdict.Explanation;
import dev.assay.checker.verdict.Words;
import java.util.ArrayList;
import java.util.List;

/** Builds the explanations of violations in sets. */
final class SetFindings {

  private SetFindings() {}

  /** {@code read} is the first to miss the element; {@code end} shows that it stayed missing. */
  static Explanation lost(String key, Element element, OperationRecord read, OperationRecord end) {
    OperationRecord last = element.lastWith;
    boolean again = !end.equals(read);
    boolean shown = last != null && last.returnIndex() < read.returnIndex();
    return added(
            key,
            element,
            "%s, which was %s, is missing from %s",
            element.acknowledged() ? "acknowledged" : "seen",
            read)
        .thenIf(shown, "Then %s was the last to show the element.", last)
        .thenIf(again, "However, %s did not show the element.", read)
        .then(
            "%s %s did not show the element%s, so the element is lost.",
            again ? "At the end," : "However,", end, again ? " either" : "")
        .known(last, shown ? "%s is still present" : "%s is present here", text(element.value))
        .known(again ? end : null, "%s is missing at the end", text(element.value))
        .broken(read, "%s is missing", text(element.value));
  }

  static Explanation stale(
      String key, Element element, OperationRecord missed, OperationRecord again) {
    return added(key, element, "%s was in the set, is missing from %s, and then reappears", missed)
        .then("However, %s, which began later, did not show the element.", missed)
        .then("Then %s showed the element again: the read in between was stale.", again)
        .broken(missed, "%s is missing", text(element.value))
        .known(again, "%s is present again", text(element.value));
  }

  static Explanation duplicated(String key, Object value, OperationRecord read) {
    String element = name(key, value);
    return Explanation.of("%s appears twice in %s", element, read)
        .then("The %s appeared twice in %s.", element, read)
        .broken(read, "this read shows %s twice", text(value));
  }

  static Explanation phantom(String key, Object value, OperationRecord read) {
    String element = name(key, value);
    return Explanation.of("%s appears in %s, but no client had added it", element, read)
        .then("%s showed %s, which no client had added.", read, element)
        .broken(read, "this read shows %s, which no client added", text(value));
  }

  static Explanation resurrected(
      String key, Object value, OperationRecord add, OperationRecord read) {
    String element = name(key, value);
    return Explanation.of("%s, whose add had failed, appears in %s", element, read)
        .then(
            "%s learned at %s that its add of %s failed.", Words.who(add), Words.end(add), element)
        .then("However, %s showed the element.", read)
        .known(add, "%s is not in the set", text(value))
        .broken(read, "this read shows %s", text(value));
  }

  /** Begins an explanation with the add, which took effect or may have. */
  private static Explanation added(String key, Element element, String sentence, Object... parts) {
    OperationRecord add = element.add;
    boolean sure = element.acknowledged();
    List<Object> all = new ArrayList<>(List.of(name(key, element.value)));
    all.addAll(List.of(parts));
    Explanation explanation = Explanation.of(sentence, all.toArray());
    if (add != null) {
      explanation.then(
          "%s %s %s at %s; %s.",
          Words.who(add),
          sure ? "added" : "tried to add",
          name(key, element.value),
          Words.begin(add),
          sure ? "the add was acknowledged at " + Words.end(add) : "the outcome is unknown");
    }
    return explanation.known(
        add, sure ? "%s is in the set from now on" : "%s may be in the set", text(element.value));
  }

  private static String text(Object element) {
    return Words.value(element);
  }

  private static String name(String key, Object value) {
    return "element " + text(value) + Words.of(key);
  }
}
