package dev.assay.ring.admin;

/** An ensemble did not carry out a command's request; the message is one line. */
public final class RingException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  RingException(String message) {
    super(message);
  }
}
