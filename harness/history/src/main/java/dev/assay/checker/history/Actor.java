package dev.assay.checker.history;

/** The origin of a history line: a client process, the nemesis, or a node (for events). */
public sealed interface Actor {
  /** Its name in every text for a reader: {@code client 3}, {@code nemesis}, {@code n2}. */
  String name();

  /**
   * A logical client process, which is sequential. After an unknown outcome, a run's client
   * continues as a new process, whose number is higher by the number of clients.
   *
   * @param clients how many clients its run had, or 0 if unknown. It affects only the name
   */
  record Client(int number, int clients) implements Actor {
    /** Observers have numbers from here on, and belong to no client. */
    public static final int FIRST_OBSERVER = 1_000_000;

    public Client {
      if (number < 0) {
        throw new IllegalArgumentException("a process number must not be negative: " + number);
      }
    }

    /** A process of another tool's history, or one that no {@link ReadHistory} has named yet. */
    public Client(int number) {
      this(number, 0);
    }

    /** The number of the client to which this process belongs. */
    public int client() {
      return clients > 0 && number < FIRST_OBSERVER ? number % clients : number;
    }

    @Override
    public String name() {
      return (clients > 0 ? "client " : "process ") + client();
    }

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
    public String name() {
      return "nemesis";
    }

    @Override
    public String toString() {
      return name();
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
