package dev.assay.virtual.kernel;

import dev.assay.virtual.io.Pipe;
import dev.assay.virtual.io.VirtualFile;
import dev.assay.virtual.linux.Errno;
import dev.assay.virtual.net.SocketFile;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * {@code readlink}. The real links to a process's sockets and pipes have numbers that differ
 * between runs. A socket's must also match {@code /proc/net}, from which {@code ss} learns who
 * listens.
 */
final class LinkCalls {
  private static final Pattern DESCRIPTOR =
      Pattern.compile("/(?:dev|proc/(?:self|thread-self|(\\d{1,9}))(?:/task/\\d+)?)/fd/(\\d{1,9})");

  private LinkCalls() {}

  static void addTo(CallTable table) {
    table.on("readlink", call -> read(call, GuestPaths.CWD, 0));
    table.on("readlinkat", call -> read(call, call.intArg(0), 1));
  }

  /** The arguments from {@code first} on are the path, the buffer and its size. */
  private static long read(Call call, int folder, int first) {
    VirtualFile file = target(call, folder, call.text(call.arg(first)));
    if (!(file instanceof SocketFile || file instanceof Pipe.End) || call.intArg(first + 2) <= 0) {
      return Call.PASS;
    }
    long length = Errno.checked(call.execute());
    if (call.bytes(call.arg(first + 1), 1)[0] == '/') {
      // A FIFO has a path.
      return length;
    }
    String text =
        file instanceof SocketFile socket
            ? "socket:[" + socket.number + "]"
            : "pipe:[" + call.guest.pipeNumber(((Pipe.End) file).pipe()) + "]";
    byte[] bytes = text.getBytes(StandardCharsets.US_ASCII);
    int count = Math.min(bytes.length, call.intArg(first + 2));
    call.put(call.arg(first + 1), new byte[(int) length]);
    call.put(call.arg(first + 1), bytes, 0, count);
    return count;
  }

  private static @Nullable VirtualFile target(Call call, int folder, String path) {
    if (path.isEmpty() || !Character.isDigit(path.charAt(path.length() - 1))) {
      return null;
    }
    String whole = path.startsWith("/") ? path : GuestPaths.of(call, folder) + "/" + path;
    Matcher parts = DESCRIPTOR.matcher(whole.replaceAll("//+", "/"));
    if (!parts.matches()) {
      return null;
    }
    int pid = parts.group(1) == null ? call.process.innerPid : Integer.parseInt(parts.group(1));
    return call.guest.processes.stream()
        .filter(process -> process.innerPid == pid)
        .findFirst()
        .map(process -> process.descriptors.emulated(Integer.parseInt(parts.group(2))))
        .orElse(null);
  }
}
