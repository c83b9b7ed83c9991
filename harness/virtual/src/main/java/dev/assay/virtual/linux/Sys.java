package dev.assay.virtual.linux;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The numbers and names of the system calls. */
public final class Sys {
  /** Above all numbers. */
  public static final int COUNT = 512;

  private static final Map<String, Integer> NUMBERS = read();
  private static final Map<Long, String> NAMES =
      NUMBERS.keySet().stream()
          .collect(Collectors.toMap(name -> (long) number(name), name -> name));

  private Sys() {}

  private static Map<String, Integer> read() {
    Map<String, Integer> numbers = new TreeMap<>();
    try (InputStream in = Objects.requireNonNull(Sys.class.getResourceAsStream("calls.txt"))) {
      String text = new String(in.readAllBytes(), StandardCharsets.US_ASCII);
      for (String line : text.lines().filter(each -> !each.startsWith("#")).toList()) {
        String[] words = line.split(" ", -1);
        for (int i = 1; i < words.length; i++) {
          numbers.put(words[i], Integer.parseInt(words[0]) + i - 1);
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return numbers;
  }

  public static int number(String name) {
    return Objects.requireNonNull(NUMBERS.get(name), name);
  }

  /** The numbers of names that are separated by white space. */
  public static List<Integer> numbers(String names) {
    return Stream.of(names.strip().split("\\s+", -1)).map(Sys::number).toList();
  }

  public static String name(long number) {
    return NAMES.getOrDefault(number, "number " + number);
  }
}
