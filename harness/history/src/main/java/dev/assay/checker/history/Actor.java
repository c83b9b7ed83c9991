package dev.assay.checker.history;

/** The origin of a history line: a client process, the nemesis, or a node (for events). */
public sealed interface Actor {
  /** A logical client process, which is sequential. */
  record Client(int number) implements Actor {
    public Client {
      if (number < 0) {
        throw new IllegalArgumentException("a process number must not be negative: " + number);
      }
    }

    // Explicit for this actor only: the generated methods slow down a check's startup.
    @Override
    public boolean equals(Object other) {
      return other instanceof Client client && client.number == number;
    }

    @Override
    public int hashCode() {
      return number;
    }

    @Override
    public String toString() {
      return Integer.toString(number);
    }
  }

  /** The fault injector. */
  record Nemesis() implements Actor {
    @Override
    public String toString() {
      return "nemesis";
    }
  }

  /** A node of the system under test, for its events. */
  record Node(String name) implements Actor {
    @Override
    public String toString() {
      return name;
    }
  }
}
