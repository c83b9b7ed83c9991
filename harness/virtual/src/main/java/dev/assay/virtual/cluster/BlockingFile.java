package dev.assay.virtual.cluster;

import dev.assay.virtual.io.VirtualFile;
import dev.assay.virtual.linux.Errno;
import dev.assay.virtual.time.Fibers;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Objects;
import java.util.function.IntConsumer;

/** An emulated file as a fiber uses it. */
final class BlockingFile {
  /** For a wait that something else bounds, such as the end of a program. */
  static final Duration UNLIMITED = Duration.ofDays(3_650);

  private final Fibers fibers;
  private final VirtualFile file;
  Duration readLimit = UNLIMITED;

  BlockingFile(Fibers fibers, VirtualFile file) {
    this.fibers = fibers;
    this.file = file;
  }

  /** Waits for an event, an error or the file's closing. */
  void await(int event, Duration limit) throws IOException {
    Fibers.Fiber waiter = fibers.current();
    int events = event | VirtualFile.ERROR | VirtualFile.HANG_UP;
    IntConsumer watcher =
        changes -> {
          if ((changes & events) != 0) {
            waiter.wake();
          }
        };
    file.watch(watcher);
    try {
      if (!fibers.await(() -> file.isClosed() || (file.readiness() & events) != 0, limit)) {
        throw new SocketTimeoutException(
            event == VirtualFile.IN ? "Read timed out" : "Connect timed out");
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new SocketException("Closed by interrupt");
    } finally {
      file.unwatch(watcher);
    }
    if (file.isClosed()) {
      throw new SocketException("Socket closed");
    }
  }

  static IOException failure(Errno error) {
    return switch (error.code) {
      case Errno.ECONNREFUSED -> new ConnectException("Connection refused");
      case Errno.ECONNRESET -> new SocketException("Connection reset");
      case Errno.EPIPE -> new SocketException("Broken pipe");
      case Errno.ENETUNREACH -> new SocketException("Network is unreachable");
      default -> new SocketException(error.getMessage());
    };
  }

  private int read(byte[] into, int offset, int most) throws IOException {
    try {
      await(VirtualFile.IN, readLimit);
      byte[] bytes = Objects.requireNonNull(file.read(most));
      System.arraycopy(bytes, 0, into, offset, bytes.length);
      return bytes.length == 0 ? -1 : bytes.length;
    } catch (Errno e) {
      throw failure(e);
    }
  }

  private void write(byte[] bytes, int offset, int length) throws IOException {
    try {
      for (int done = 0; done < length; ) {
        await(VirtualFile.OUT, UNLIMITED);
        done += Math.max(0, file.write(Arrays.copyOfRange(bytes, offset + done, offset + length)));
      }
    } catch (Errno e) {
      throw failure(e);
    }
  }

  InputStream input() {
    return new InputStream() {
      @Override
      public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
      }

      @Override
      public int read(byte[] into, int offset, int most) throws IOException {
        return most == 0 ? 0 : BlockingFile.this.read(into, offset, most);
      }

      @Override
      public int available() {
        return file.available();
      }

      @Override
      public void close() {
        file.close();
      }
    };
  }

  OutputStream output() {
    return new OutputStream() {
      @Override
      public void write(int one) throws IOException {
        write(new byte[] {(byte) one}, 0, 1);
      }

      @Override
      public void write(byte[] bytes, int offset, int length) throws IOException {
        BlockingFile.this.write(bytes, offset, length);
      }

      @Override
      public void close() {
        file.close();
      }
    };
  }
}
