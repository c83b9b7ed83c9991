package dev.assay.history.edn;

import java.math.BigInteger;

/** EDN values that have no Java class. */
public sealed interface Edn {
  /** A keyword, without its colon; {@code namespace} is empty if it has none. */
  record Keyword(String namespace, String name) implements Edn {
    @Override
    public String toString() {
      return namespace.isEmpty() ? name : namespace + "/" + name;
    }
  }

  /** A symbol, with its namespace if it has one. */
  record Symbol(String name) implements Edn {
    @Override
    public String toString() {
      return name;
    }
  }

  /** A tagged literal; interpreting the tag is left to the caller. */
  record Tagged(String tag, Object value) implements Edn {}

  record Ratio(BigInteger numerator, BigInteger denominator) implements Edn {
    @Override
    public String toString() {
      return numerator + "/" + denominator;
    }
  }
}
