package dev.assay.cluster.client;

import dev.assay.cluster.linux.LimitMark;
import dev.assay.cluster.proxy.LinkProxy;
import dev.assay.core.fault.ClientSite;
import dev.assay.core.proc.ProcessState;
import dev.assay.core.proc.ProcessTable;
import dev.assay.core.run.HelperMark;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The site of one client on real time. */
final class RealSite implements ClientSite {
  private static final Logger LOG = LoggerFactory.getLogger(RealSite.class);

  private final String name;
  private final ClientFaults.Hosting hosting;
  private final ResidentProgram program;
  private final ClientLink link;

  /** Why its traffic cannot pass its link; empty if it does. */
  private volatile String bypass;

  RealSite(int client, ClientFaults.Hosting hosting, Optional<LinkProxy> shared)
      throws IOException {
    this.name = "client " + client;
    this.hosting = hosting;
    this.program = new ResidentProgram(name);
    this.link = new ClientLink(name, shared);
    this.bypass = hosting.followsLeader() ? ClientFaults.FOLLOWS_LEADER : "";
  }

  ResidentProgram program() {
    return program;
  }

  ClientLink link() {
    return link;
  }

  String bypass() {
    return bypass;
  }

  @Override
  public String address(String node, String usual, boolean isProgram) {
    try {
      return hosting.followsLeader() ? usual : link.address(usual);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot open a port for " + name, e);
    }
  }

  @Override
  public Process launch(ProcessBuilder builder) throws IOException {
    // The watch over the bounds knows a node's client programs by its usual address.
    String mark = HelperMark.VARIABLE + "=" + builder.environment().get(HelperMark.VARIABLE);
    Optional<HelperMark> usual =
        HelperMark.in(List.of(mark))
            .map(it -> new HelperMark(it.program(), link.usual(it.address())));
    usual.ifPresent(it -> it.on(builder));
    List<String> command = builder.command();
    LimitMark limit = LimitMark.next();
    Process process;
    try {
      Stream<String> prefix = Stream.concat(limit.prefix().stream(), entering());
      process = builder.command(Stream.concat(prefix, command.stream()).toList()).start();
    } finally {
      builder.command(command);
    }
    program.started(new ProgramFamily(process, usual, limit));
    record(process);
    return process;
  }

  /** The prefix that starts a command in the private network, if the client needs one. */
  private Stream<String> entering() throws IOException {
    if (!hosting.followsLeader() || hosting.networks().isEmpty()) {
      return Stream.of();
    }
    Set<InetSocketAddress> targets = hosting.networks().get().targets();
    if (targets.isEmpty()) {
      bypass = "the nodes serve clients over UDP, which the proxy of a client does not carry";
      return Stream.of();
    }
    try {
      long pid = link.mirror(hosting.networks().get(), targets);
      bypass = "";
      return Stream.of("nsenter", "-t", Long.toString(pid), "-n");
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while creating the network of " + name);
    }
  }

  /** A paused program would outlive a killed harness, since it cannot see its input end. */
  private void record(Process process) {
    Optional<ProcessState> state = ProcessTable.find(process.pid());
    try {
      if (state.isPresent() && hosting.run().isPresent()) {
        hosting.run().get().child(name.replace(' ', '-'), state.get());
      }
    } catch (IOException e) {
      LOG.warn("cannot record the program of {}: {}", name, e.toString());
    }
  }

  void close() {
    try (link) {
      program.close();
    } catch (IOException e) {
      LOG.warn("cannot resume the program of {}: {}", name, e.toString());
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
