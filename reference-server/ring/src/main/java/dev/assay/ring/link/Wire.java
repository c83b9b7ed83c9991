package dev.assay.ring.link;

/** One end of a connection that carries frames. Used on its transport's thread alone. */
public interface Wire {
  void send(byte[] frame);

  /** Sends a last frame, and closes behind it. */
  void sendLast(byte[] frame);

  /** Whether the other end takes what is sent. */
  boolean writable();

  /** Whether more is taken from the other end, which is held back meanwhile. */
  void read(boolean on);

  /** The receiver hears of it later, not during this call. */
  void close();

  /** Hears what happens on a connection. */
  interface Receiver {
    /** Comes first, unless the other end is never reached. */
    void opened(Wire wire);

    void received(byte[] frame);

    /** {@link Wire#writable} has changed. */
    default void writabilityChanged() {}

    /** Comes last, and once, whichever end has closed. */
    void closed(String why);
  }
}
