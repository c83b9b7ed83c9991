package dev.assay.server.broadcast;

import dev.assay.server.bytes.ByteReader;
import dev.assay.server.bytes.ByteWriter;
import java.util.ArrayList;
import java.util.List;

/**
 * Identifies a committed history. Each leader commits an entry with a random token, which begins a
 * <em>term</em>. The first token is the identity of the ensemble. Later ones distinguish histories
 * that have forked, as after a restore: their positions may be equal, but their tokens are not.
 * {@code terms} holds the first term and the newest ones, at most {@link #MAX_TERMS} in all.
 */
public record Lineage(List<Term> terms) {
  /** The lineage of a history without terms: empty, or older than feature level 4. */
  public static final Lineage NONE = new Lineage(List.of());

  static final int MAX_TERMS = 64;

  /** A term, which follows {@code number} earlier terms and the entry at {@code after}. */
  public record Term(long number, long token, long after) {}

  public Lineage {
    terms = List.copyOf(terms);
  }

  /** Whether the ensemble has agreed on an identity. */
  public boolean identified() {
    return !terms.isEmpty();
  }

  /** The ensemble's identity as operators see it. */
  public String identity() {
    return identified() ? Long.toHexString(terms.getFirst().token()) : "none";
  }

  /** Appends a term that begins after the given position. */
  public Lineage plus(long token, long after) {
    List<Term> longer = new ArrayList<>(terms);
    longer.add(new Term(count(), token, after));
    if (longer.size() > MAX_TERMS) {
      longer.remove(1);
    }
    return new Lineage(longer);
  }

  private long count() {
    return identified() ? terms.getLast().number() + 1 : 0;
  }

  /** False if this history, up to a position, is certainly not a prefix of the longer one. */
  boolean mayLeadTo(long position, Lineage longer) {
    for (Term theirs : longer.terms) {
      boolean overran = theirs.number() == count() && position > theirs.after();
      if (overran
          || terms.stream()
              .anyMatch(own -> own.number() == theirs.number() && !own.equals(theirs))) {
        return false;
      }
    }
    return count() <= longer.count();
  }

  public void write(ByteWriter out) {
    out.int32(terms.size());
    terms.forEach(term -> out.int64(term.number()).int64(term.token()).int64(term.after()));
  }

  /** Throws {@link IllegalArgumentException} on malformed bytes. */
  public static Lineage read(ByteReader in) {
    List<Term> terms = new ArrayList<>();
    for (int left = in.count(3 * Long.BYTES); left > 0; left--) {
      terms.add(new Term(in.int64(), in.int64(), in.int64()));
    }
    return new Lineage(terms);
  }
}
