package dev.assay.cluster.linux;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.ValueLayout;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** The standard error of this process, including what native code and child processes write. */
public final class StandardError {
  private static final int WRITE_AND_APPEND = 02001;

  private StandardError() {}

  /** Appends it to a file from now on. */
  public static void redirect(Path file) throws IOException {
    Files.write(file, new byte[0], StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    try (Arena arena = Arena.ofConfined()) {
      Charset names =
          Charset.forName(System.getProperty("native.encoding"), Charset.defaultCharset());
      long path =
          arena.allocateFrom(ValueLayout.JAVA_BYTE, (file + "\0").getBytes(names)).address();
      int opened = Libc.call("open", path, WRITE_AND_APPEND);
      int copy = Libc.call("dup2", opened, 2);
      Libc.call("close", opened);
      if (copy < 0) {
        throw new IOException("cannot write to " + file);
      }
    }
  }
}
