package dev.assay.virtual.linux;

/** A copy of a process that never runs. Its own copies go on where the original was. */
public final class Template implements AutoCloseable {
  private static final int CLONE = Sys.number("clone");
  private static final int SETSID = Sys.number("setsid");
  private static final int SIGKILL = 9;

  /** CLONE_PARENT and SIGCHLD. */
  private static final long SIBLING = 0x8000 | 17;

  private final Tracer tracer;
  private final Registers before;

  private final int pid;

  /**
   * Copies a process of one thread that is stopped at the entry of a call. The original is then
   * stopped at the exit of another, and must repeat its own.
   */
  public Template(Tracer tracer, int original, Registers entry) {
    this.tracer = tracer;
    this.before = entry.repeatingCall();
    tracer.set(original, entry.withArguments(SIBLING, 0, 0, 0).with(Registers.CALL, CLONE));
    if (tracer.step(original).event() != Stop.FORK) {
      throw new Tracer.LostException("cannot copy a process");
    }
    this.pid = tracer.child(original);
    var _ = tracer.await(pid);
    var _ = tracer.step(original);
    var _ = tracer.inject(pid, before, SETSID);
  }

  /**
   * Returns a new process in a session of its own, which is stopped before the original's call. Its
   * C library keeps the original's thread id, which the locks that it holds name as their owner.
   */
  public int fork() {
    int child = (int) tracer.inject(pid, before, CLONE, SIBLING, 0, 0, 0);
    if (child < 0) {
      throw new Tracer.LostException("cannot copy a process");
    }
    var _ = tracer.inject(child, before, SETSID);
    tracer.set(child, before);
    return child;
  }

  @Override
  public void close() {
    Native.kill(pid, SIGKILL);
    try {
      var _ = tracer.reap(pid);
    } catch (Tracer.LostException _) {
      // It was reaped when it died.
    }
  }
}
