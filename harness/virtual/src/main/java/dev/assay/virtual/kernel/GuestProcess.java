package dev.assay.virtual.kernel;

import dev.assay.virtual.io.ByteQueue;
import dev.assay.virtual.linux.Native;
import dev.assay.virtual.linux.Tracer;
import dev.assay.virtual.net.Message;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A traced process. */
final class GuestProcess {
  static final int SIGKILL = 9;

  final Job job;
  final Guest guest;
  final int pid;
  final int innerPid;
  final @Nullable GuestProcess parent;
  final Descriptors descriptors;
  final Message.Credentials credentials;
  final List<GuestThread> threads = new ArrayList<>();

  /** The interval timers under negative numbers, and the POSIX timers under their ids. */
  final Map<Integer, GuestTimer> timers = new TreeMap<>();

  /** The completed requests of each context for asynchronous I/O. */
  final Map<Long, ByteQueue> aioEvents = new TreeMap<>();

  final Map<FileState, Mapping> mappings = new LinkedHashMap<>();

  boolean ended;
  boolean hasSharedMemory;

  /** Whether it has replaced its program or ended, which a {@code vfork} waits for. */
  boolean independent;

  /** Whether its code may use the processor's random numbers. */
  boolean mayDraw;

  /** Whether a signal has been sent to it that its main thread has not had the chance to take. */
  boolean mainGoesFirst;

  /** The processor time of its threads, and of its children that have ended. */
  long busyNanos;

  long childrenNanos;
  long childExits;

  /** Its ids in an image; see {@link UserCalls}. */
  int user;

  int group;
  int signalAtParentsExit;

  /** Adds a process, whose main thread is stopped, to its job and guest. */
  GuestProcess(Job job, int pid, @Nullable GuestProcess parent) {
    this.job = job;
    this.guest = job.guest;
    this.pid = pid;
    this.parent = parent;
    this.user = parent == null ? guest.user : parent.user;
    this.group = parent == null ? guest.group : parent.group;
    this.descriptors = parent == null ? new Descriptors() : parent.descriptors.copy();
    this.hasSharedMemory = parent != null && parent.hasSharedMemory;
    this.innerPid = new GuestThread(this, pid).innerTid;
    this.credentials = new Message.Credentials(guest.host, innerPid);
    this.mayDraw = parent != null && parent.mayDraw;
    if (parent != null) {
      mappings.putAll(parent.mappings);
      mappings.values().forEach(Mapping::retain);
    }
    job.add(this);
    guest.processes.add(this);
  }

  /** The path of its executable, as it sees that; empty if it has ended. */
  String program() {
    try {
      return Files.readSymbolicLink(Path.of("/proc/" + pid + "/exe")).toString();
    } catch (IOException _) {
      return "";
    }
  }

  /** Sends a signal from outside, or from another process. */
  void send(int signal) {
    if (!ended) {
      Native.kill(pid, signal);
      if (signal == SIGKILL) {
        reap();
      } else {
        signalled();
      }
    }
  }

  /**
   * Makes its threads look for a pending signal. The first that runs takes it, and Linux prefers
   * the main thread.
   */
  void signalled() {
    mainGoesFirst = threads.size() > 1;
    threads.forEach(GuestThread::signalled);
  }

  /** Call when its memory is gone. */
  void unmap() {
    hasSharedMemory = false;
    mappings.values().forEach(Mapping::release);
    mappings.clear();
    aioEvents.clear();
  }

  /** Waits until the dying process is gone, and closes its files. */
  void reap() {
    ended = true;
    independent = true;
    Tracer tracer = guest.kernel.tracer;
    // The watchdog must not signal a pid that may be reused.
    guest.processes.remove(this);
    threads.forEach(thread -> tracer.release(thread.tid));
    int status = 0;
    for (GuestThread thread : List.copyOf(threads).reversed()) {
      thread.remove();
      status = tracer.reap(thread.tid).exitStatus();
    }
    unmap();
    descriptors.closeAll();
    timers.values().forEach(GuestTimer::cancel);
    FutexCalls.ownerDied(guest);
    SystemVCalls.changed(guest);
    job.ended(this, status);
    if (parent != null) {
      parent.childExits++;
      parent.childrenNanos += busyNanos + childrenNanos;
      parent.signalled();
    }
    for (GuestProcess child : guest.processes) {
      if (equals(child.parent) && child.signalAtParentsExit != 0) {
        child.send(child.signalAtParentsExit);
      }
    }
  }
}
