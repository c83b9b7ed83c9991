package dev.assay.virtual.linux;

import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;

/** What {@code /proc} reports on a thread. */
public record ProcStatus(String text) {
  /** Empty text if the thread is gone. */
  public static ProcStatus of(int tid) {
    return new ProcStatus(read(tid, "status"));
  }

  /** A file in a thread's folder; empty if the thread is gone. */
  public static String read(int tid, String file) {
    try (InputStream in = new FileInputStream("/proc/" + tid + "/" + file)) {
      return new String(in.readAllBytes(), StandardCharsets.ISO_8859_1);
    } catch (IOException _) {
      return "";
    }
  }

  /** Empty if there is no such field. */
  public String field(String name) {
    int at = text.indexOf("\n" + name + ":");
    return at < 0 ? "" : text.substring(at + name.length() + 2, text.indexOf('\n', at + 1)).strip();
  }

  /** A set of signals, with signal n in bit n - 1. */
  public long signals(String name) {
    return Long.parseUnsignedLong("0" + field(name), 16);
  }

  /** An id, such as {@code NSpid}, as the thread itself sees it. */
  public int innermost(String name) {
    String ids = field(name);
    return Integer.parseInt("0" + ids.substring(ids.lastIndexOf('\t') + 1));
  }

  /** A size, such as {@code RssAnon}. */
  public long bytes(String name) {
    return Long.parseLong("0" + field(name).replace(" kB", "")) << 10;
  }
}
