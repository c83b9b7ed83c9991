package dev.assay.cli.compatibility;

import dev.assay.cli.Main;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;

/**
 * A command, carried out in this process.
 *
 * @param exitCode how it ended
 * @param out what it wrote to stdout
 */
public record AssayCall(int exitCode, String out) {
  public static AssayCall of(String... words) throws ReflectiveOperationException {
    Method execute = Main.class.getDeclaredMethod("execute", String[].class);
    execute.setAccessible(true);
    PrintStream before = System.out;
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    System.setOut(new PrintStream(out, true, StandardCharsets.UTF_8));
    try {
      int exitCode = (int) execute.invoke(null, (Object) words);
      return new AssayCall(exitCode, out.toString(StandardCharsets.UTF_8));
    } finally {
      System.setOut(before);
    }
  }
}
