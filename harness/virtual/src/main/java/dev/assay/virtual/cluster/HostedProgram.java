package dev.assay.virtual.cluster;

import dev.assay.virtual.io.VirtualFile;
import dev.assay.virtual.kernel.Job;
import dev.assay.virtual.time.Fibers;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A client program or a hook on virtual time. */
final class HostedProgram extends Process {
  private static final int SIGKILL = 9;

  private final Fibers fibers;
  final Job job;
  private final List<VirtualFile> streams;

  HostedProgram(Fibers fibers, Job job, VirtualFile input, VirtualFile output, VirtualFile errors) {
    this.fibers = fibers;
    this.job = job;
    this.streams = List.of(input, output, errors);
  }

  @Override
  public OutputStream getOutputStream() {
    return new BlockingFile(fibers, streams.get(0)).output();
  }

  @Override
  public InputStream getInputStream() {
    return new BlockingFile(fibers, streams.get(1)).input();
  }

  @Override
  public InputStream getErrorStream() {
    return new BlockingFile(fibers, streams.get(2)).input();
  }

  @Override
  public int waitFor() throws InterruptedException {
    var _ = waitFor(BlockingFile.UNLIMITED);
    return exitValue();
  }

  @Override
  public boolean waitFor(long timeout, TimeUnit unit) throws InterruptedException {
    return waitFor(Duration.ofNanos(unit.toNanos(timeout)));
  }

  @Override
  public boolean waitFor(Duration limit) throws InterruptedException {
    job.onExit(fibers.current()::wake);
    return fibers.await(() -> job.exit().isPresent(), limit);
  }

  @Override
  public int exitValue() {
    return job.exit().orElseThrow(IllegalThreadStateException::new);
  }

  @Override
  public long pid() {
    return job.pid();
  }

  /** Kills all its processes, and leaves the streams open. */
  void kill() {
    job.signal(SIGKILL);
  }

  @Override
  public void destroy() {
    kill();
    streams.forEach(VirtualFile::close);
  }
}
