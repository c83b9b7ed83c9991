package dev.assay.ring.link;

/** One end of a connection that carries frames. Used on its transport's thread alone. */
public interface Wire {
  void send(byte[] frame);

  /** Sends a last frame, and closes behind it. */
  void sendLast(byte[] frame);

  /** Whether the other end takes what is sent. */
  boolean writable();

  /** The IP address of the other end; empty if it has none. */
  default String address() {
    return "";
  }

  /** How many bytes must be sent before the wire is {@link #writable} again. */
  default long backlog() {
    return 0;
  }

  /** The size of the frame that was admitted and has not arrived completely; 0 for none. */
  default int receiving() {
    return 0;
  }

  /** Whether more is taken from the other end, which is held back meanwhile. */
  void read(boolean on);

  /** The receiver hears of it later, not during this call. */
  void close();

  /** Hears what happens on a connection. */
  interface Receiver {
    /** Comes first, unless the other end is never reached. */
    void opened(Wire wire);

    /**
     * Called before memory is allocated for a frame. After a refusal the wire stops reading, and
     * asks again after the next {@code read(true)}.
     */
    default boolean admits(int bytes) {
      return true;
    }

    void received(byte[] frame);

    default void writabilityChanged() {}

    /** Comes last, and once, whichever end has closed. */
    void closed(String why);
  }
}
