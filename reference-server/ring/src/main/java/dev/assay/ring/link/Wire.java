package dev.assay.ring.link;

/** One end of a connection that carries frames. Confined to its transport's thread. */
public interface Wire {
  void send(byte[] frame);

  /** Sends a last frame, then closes. */
  void sendLast(byte[] frame);

  /** False while the other end applies backpressure. */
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

  /** Resumes or pauses reading; pausing applies backpressure to the other end. */
  void read(boolean on);

  /** The receiver is notified later, not during this call. */
  void close();

  /** Receives a connection's events. */
  interface Receiver {
    /** Called first, unless the other end is never reached. */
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

    /** Called last, and once, whichever end has closed. */
    void closed(String why);
  }
}
