package dev.assay.core.run;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.checker.history.ExitReport;
import dev.assay.checker.run.ErrorWords;
import dev.assay.core.run.SecretMask.Strength;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Masks the secrets in entries, and keeps all that a checker interprets. Quoted text loses every
 * secret. A value loses only the distinctive ones, since a password such as {@code 1} or {@code
 * expired} is there by chance.
 */
public final class HistoryMask {
  /** The fields of events and faults that quote other programs. */
  private static final Set<String> QUOTING =
      Set.of("detail", "details", "message", "cause", "proof", "error");

  private final SecretMask all;
  private final SecretMask longer;
  private final SecretMask distinctive;

  public HistoryMask(SecretMask mask) {
    all = mask;
    longer = mask.atLeast(Strength.LONG);
    distinctive = mask.atLeast(Strength.DISTINCTIVE);
  }

  public Entry masked(Entry entry) {
    if (all.isEmpty() || entry.f().equals(Events.RUN)) {
      return entry;
    }
    String error = entry.error();
    int own = ErrorWords.interpretedLength(entry);
    Object value = entry.value();
    return entry
        .withError(
            error == null ? null : error.substring(0, own) + all.masked(error.substring(own)))
        .withValue(value == null ? null : masked(entry, "", value))
        .withSession(standIn(entry.session()))
        .withAnswer(entry.answered(), standIn(entry.answeredBy()));
  }

  private @Nullable String standIn(@Nullable String word) {
    return word == null ? null : distinctive.standIn(word);
  }

  private Object masked(Entry entry, String field, Object value) {
    return switch (value) {
      case String text -> text(entry, field, text);
      case List<?> list -> list.stream().map(each -> masked(entry, field, each)).toList();
      case Map<?, ?> map -> {
        Map<Object, Object> fields = new LinkedHashMap<>();
        map.forEach((name, each) ->
            fields.put(distinctive.standIn("" + name), masked(entry, "" + name, each)));
        yield fields;
      }
      default -> value;
    };
  }

  private String text(Entry entry, String field, String text) {
    boolean operation = entry.actor() instanceof Actor.Client && entry.type() != EntryType.EVENT;
    if (operation || entry.f().equals(Events.STATE)) {
      return distinctive.standIn(text);
    }
    // These name an exit status, which a short secret may equal.
    if (entry.f().equals(Events.DIED) && (field.equals("detail") || ExitReport.namesNoBug(text))) {
      return longer.masked(text);
    }
    if (QUOTING.contains(field)) {
      return all.masked(text);
    }
    return text.contains(" ") ? longer.masked(text) : distinctive.standIn(text);
  }
}
