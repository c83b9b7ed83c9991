package dev.assay.plugin.app.host;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.assay.plugin.NotDoneException;
import java.io.BufferedReader;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.io.StringWriter;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;

/** Reads operations as docs/reference/clients.md describes them, and gives each to its thread. */
public final class ClassProgram {
  private static final int USAGE = 64;

  private final UsersClass code;
  private final PrintStream out;
  private final Map<Long, Seat> seats = new HashMap<>();

  private record Seat(Executor thread, Caller caller) {}

  ClassProgram(UsersClass code, PrintStream out) {
    this.code = code;
    this.out = out;
  }

  /** The argument is the name of the class. */
  @SuppressWarnings("SystemOut")
  public static void main(String[] arguments) throws IOException {
    PrintStream out = new PrintStream(new FileOutputStream(FileDescriptor.out), true, UTF_8);
    System.setOut(System.err);
    try {
      new ClassProgram(UsersClass.named(arguments[0], System.getenv()), out)
          .serve(new BufferedReader(new InputStreamReader(System.in, UTF_8)));
    } catch (IllegalArgumentException unusable) {
      System.err.println(unusable.getMessage());
      Runtime.getRuntime().halt(USAGE);
    }
    // A library's shutdown hook would release what a dying process cannot.
    Runtime.getRuntime().halt(0);
  }

  /** Returns at the end of the input. */
  void serve(BufferedReader in) throws IOException {
    print(Map.of("operations", code.operations(), "habits", code.habits()));
    for (String line = in.readLine(); line != null; line = in.readLine()) {
      Request request = Request.parse(line);
      Seat seat = seats.computeIfAbsent(request.number("thread"), this::seat);
      seat.thread.execute(() -> print(completion(seat.caller, request)));
    }
  }

  private Seat seat(long number) {
    var threads = Thread.ofPlatform().daemon().name("application-" + number).factory();
    return new Seat(Executors.newSingleThreadExecutor(threads), new Caller(code));
  }

  /** The thread's entry point: anything that the user's code throws becomes a completion. */
  @SuppressWarnings({"CatchingUnchecked", "CatchAndPrintStackTrace"})
  private static Map<String, @Nullable Object> completion(Caller caller, Request request) {
    Map<String, @Nullable Object> fields = new LinkedHashMap<>();
    fields.put("id", request.number("id"));
    var cancellation = new Cancellation(request.number("cancelMicros"));
    try {
      fields.put("value", caller.perform(request));
      fields.put("type", "ok");
    } catch (NotDoneException refused) {
      fields.put("type", "fail");
      fields.put("error", refused.getMessage());
    } catch (Exception | LinkageError | StackOverflowError | AssertionError e) {
      boolean cancelled = cancellation.end();
      if (!cancelled) {
        e.printStackTrace();
      }
      fields.put("type", cancelled || request.onlyReads() ? "fail" : "info");
      fields.put("error", cancelled ? NotDoneException.CANCELLED : e.toString());
    }
    var _ = cancellation.end();
    return fields;
  }

  private void print(Map<String, ? extends @Nullable Object> fields) {
    StringWriter line = new StringWriter();
    try (JsonGenerator json = Request.JSON.createGenerator(ObjectWriteContext.empty(), line)) {
      json.writeStartObject();
      fields.forEach((name, value) -> write(json.writeName(name), value));
      json.writeEndObject();
    }
    out.println(line);
  }

  private static void write(JsonGenerator json, @Nullable Object value) {
    switch (value) {
      case null -> json.writeNull();
      case Long number -> json.writeNumber(number);
      case Collection<?> elements -> {
        json.writeStartArray();
        elements.forEach(each -> write(json, each));
        json.writeEndArray();
      }
      default -> json.writeString(value.toString());
    }
  }
}
