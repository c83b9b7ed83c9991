package dev.assay.virtual.cluster;

import dev.assay.virtual.io.VirtualFile;
import dev.assay.virtual.linux.Errno;
import dev.assay.virtual.net.Address;
import dev.assay.virtual.net.StreamSocket;
import dev.assay.virtual.time.Fibers;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.SocketException;
import java.net.SocketImpl;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;

/** A client's socket on the emulated network. */
final class HarnessSocket extends SocketImpl {
  private final StreamSocket socket;
  private final BlockingFile file;
  private final Map<Integer, Object> options = new TreeMap<>(Map.of(SO_TIMEOUT, 0));

  HarnessSocket(Fibers fibers, StreamSocket socket) {
    this.socket = socket;
    this.file = new BlockingFile(fibers, socket);
  }

  private static Duration limit(int millis) {
    return millis == 0 ? BlockingFile.UNLIMITED : Duration.ofMillis(millis);
  }

  @Override
  protected void create(boolean stream) {}

  @Override
  protected void connect(String host, int to) throws IOException {
    connect(new InetSocketAddress(host, to), 0);
  }

  @Override
  protected void connect(InetAddress host, int to) throws IOException {
    connect(new InetSocketAddress(host, to), 0);
  }

  @Override
  protected void connect(SocketAddress endpoint, int millis) throws IOException {
    InetSocketAddress to = (InetSocketAddress) endpoint;
    try {
      socket.connect(Address.of(to));
      file.await(VirtualFile.OUT, limit(millis));
      var _ = socket.connectOrReport(Address.of(to));
    } catch (Errno e) {
      throw BlockingFile.failure(e);
    }
    address = to.getAddress();
    port = to.getPort();
  }

  @Override
  protected void bind(InetAddress host, int own) throws IOException {
    throw new SocketException("a client's socket cannot be bound");
  }

  @Override
  protected void listen(int backlog) throws IOException {
    throw new SocketException("a client's socket cannot listen");
  }

  @Override
  protected void accept(SocketImpl other) throws IOException {
    listen(0);
  }

  @Override
  protected InputStream getInputStream() {
    return file.input();
  }

  @Override
  protected OutputStream getOutputStream() {
    return file.output();
  }

  @Override
  protected int available() {
    return socket.available();
  }

  @Override
  protected void close() {
    socket.close();
  }

  @Override
  protected void sendUrgentData(int data) throws IOException {
    throw new SocketException("there is no urgent data");
  }

  @Override
  public void setOption(int option, Object value) {
    options.put(option, value);
    if (option == SO_TIMEOUT) {
      file.readLimit = limit((Integer) value);
    }
  }

  @Override
  public Object getOption(int option) {
    return options.getOrDefault(option, false);
  }
}
