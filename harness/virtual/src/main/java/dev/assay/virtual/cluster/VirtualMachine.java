package dev.assay.virtual.cluster;

import dev.assay.core.machine.EmulatedMachine;
import dev.assay.core.run.HelperMark;
import dev.assay.core.spi.SystemUnderTest.Command;
import dev.assay.virtual.io.Pipe;
import dev.assay.virtual.io.VirtualFile;
import dev.assay.virtual.kernel.Guest;
import dev.assay.virtual.kernel.Job;
import dev.assay.virtual.net.Address;
import dev.assay.virtual.net.StreamSocket;
import dev.assay.virtual.time.Fibers;
import dev.assay.virtual.time.Timeline;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The machine of the harness's blocking code in a run on virtual time. */
public final class VirtualMachine implements EmulatedMachine, AutoCloseable {
  /** The folder in {@code /tmp} for the files of {@link #copyIn}. */
  private static final String COPIES = ".assay-copies";

  public final Timeline timeline = new Timeline();
  final Fibers fibers = new Fibers(timeline, this::enter);
  private final Instant began;
  private final long beganNanos;
  private long names;
  private int copies;
  private @Nullable Path temporary;
  private Consumer<String> abandon = _ -> {};
  private @Nullable Guest guest;
  private @Nullable Layout layout;

  /** Time 0 stands for this real time. Must be created on the driver's thread. */
  public VirtualMachine(Instant began, long beganNanos) {
    this.began = began;
    this.beganNanos = beganNanos;
  }

  /** Sets the guest that has this machine's programs and sockets. */
  void attach(Guest helpers, Layout surroundings) {
    guest = helpers;
    layout = surroundings;
  }

  Instant began() {
    return began;
  }

  /** Sets the real folder that is its guest's {@code /tmp}, and the way to end the run. */
  void support(Path ownTemporary, Consumer<String> ending) {
    temporary = ownTemporary;
    abandon = ending;
  }

  @Override
  public String copyIn(Path original) throws IOException {
    String name = COPIES + "/" + ++copies + "-" + original.getFileName();
    Path copy = Objects.requireNonNull(temporary).resolve(name);
    Files.createDirectories(copy.resolveSibling(""));
    try (Stream<Path> tree = Files.walk(original, FileVisitOption.FOLLOW_LINKS)) {
      for (Path each : tree.toList()) {
        Files.copy(each, copy.resolve(original.relativize(each)));
      }
    }
    return "/tmp/" + name;
  }

  @Override
  public void abandon(String reason) {
    abandon.accept(reason);
  }

  @Override
  public long nanos() {
    return beganNanos + timeline.now();
  }

  @Override
  public long wallMillis() {
    return began.toEpochMilli() + timeline.now() / 1_000_000;
  }

  @Override
  public void sleep(Duration time) throws InterruptedException {
    var _ = fibers.await(() -> false, time);
  }

  @Override
  public Task start(ThreadFactory real, Runnable work) {
    return fibers.start(work);
  }

  @Override
  public void after(Duration delay, Runnable work) {
    timeline.after(delay.toNanos(), work);
  }

  @Override
  public <T> CompletableFuture<T> completeAfter(
      Duration limit, CompletableFuture<T> future, T value) {
    after(limit, () -> future.complete(value));
    return future;
  }

  @Override
  public <T> T await(CompletableFuture<T> future, Duration limit)
      throws InterruptedException, ExecutionException, TimeoutException {
    Fibers.Fiber waiter = fibers.current();
    var _ = future.whenComplete((_, _) -> waiter.wake());
    if (!fibers.await(future::isDone, limit)) {
      throw new TimeoutException();
    }
    return future.get();
  }

  @Override
  public void waitOn(Object monitor, Duration limit) throws InterruptedException {
    fibers.waitOn(monitor, limit);
  }

  @Override
  public void wakeAll(Object monitor) {
    fibers.wakeAll(monitor);
  }

  /** The program gets those variables that the caller has changed. */
  @Override
  public Process launch(ProcessBuilder program) throws IOException {
    Map<String, String> own = new TreeMap<>(program.environment());
    own.entrySet().removeAll(System.getenv().entrySet());
    own.remove(HelperMark.VARIABLE);
    // Python would draw it first of all, and no start could then be copied.
    own.putIfAbsent("PYTHONHASHSEED", "0");
    Pipe input = new Pipe();
    Pipe output = new Pipe();
    Pipe errors = new Pipe();
    VirtualFile third = program.redirectErrorStream() ? output.writer : errors.writer;
    Job job =
        start(
            Objects.requireNonNull(guest),
            Objects.requireNonNull(layout).hosted(program.command(), own),
            "/tmp",
            List.of(input.reader, output.writer, third));
    return new HostedProgram(fibers, job, input.writer, output.reader, errors.reader);
  }

  Job start(Guest where, Command command, String folder, List<VirtualFile> streams)
      throws IOException {
    CompletableFuture<Job> job = new CompletableFuture<>();
    fibers.onDriver(() -> {
      try {
        job.complete(where.start(command, folder, streams));
      } catch (IOException e) {
        job.completeExceptionally(e);
      }
    });
    return switch (job.state()) {
      case SUCCESS -> job.resultNow();
      case FAILED -> throw new IOException(job.exceptionNow().getMessage(), job.exceptionNow());
      case RUNNING, CANCELLED -> throw new IOException("the run is over");
    };
  }

  @Override
  public void kill(Process program) {
    ((HostedProgram) program).kill();
  }

  @Override
  public void actsOn(Process program, List<String> nodes) {
    ((HostedProgram) program).job.actOn(nodes);
  }

  /** The time keeps apart the names before and after a computed crash. */
  @Override
  public String uniqueName() {
    return timeline.now() + "-" + ++names;
  }

  @Override
  public Socket socket() throws IOException {
    StreamSocket emulated = Objects.requireNonNull(guest).host.stream(Address.INET);
    return new Socket(new HarnessSocket(fibers, emulated)) {};
  }

  @Override
  public void close() {
    fibers.close();
  }
}
