package dev.assay.virtual.linux;

/** Why a traced thread has stopped or ended, as {@code wait4} reports it. */
public record Stop(int status) {
  public static final int FORK = 1;
  public static final int VFORK = 2;
  public static final int CLONE = 3;
  public static final int EXEC = 4;
  public static final int EXIT = 6;
  public static final int SECCOMP = 7;

  /**
   * With {@link #SIGTRAP}, the tracer has asked for it. With another signal, that has stopped it.
   */
  public static final int INTERRUPTED = 128;

  public static final int SIGTRAP = 5;

  public boolean ended() {
    return (status & 0xff) != 0x7f;
  }

  /** One of the constants, or 0. */
  public int event() {
    return status >>> 16;
  }

  /** The signal that is about to be delivered. */
  public int signal() {
    return (status >> 8) & 0xff;
  }

  /** Whether a system call begins or ends. */
  public boolean atCall() {
    return !ended() && signal() == 0x85;
  }

  /** An ended thread's status, as a shell reports it. */
  public int exitStatus() {
    return (status & 0x7f) == 0 ? signal() : 128 + (status & 0x7f);
  }
}
