package dev.assay.server.tree;

import dev.assay.server.bytes.ByteReader;
import dev.assay.server.bytes.ByteWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** A znode's access control list. An identity is scheme:id, as in {@code digest:user:hash}. */
public record Acl(List<Entry> entries) {
  public static final int READ = 1;
  public static final int WRITE = 2;
  public static final int CREATE = 4;
  public static final int DELETE = 8;
  public static final int ADMIN = 16;

  /** The identity that matches every client. */
  public static final String ANYONE = "world:anyone";

  /** The superuser identity, which bypasses all ACLs. */
  public static final String SUPER = "super:";

  /** Grants all permissions to everyone. */
  public static final Acl OPEN = new Acl(List.of(new Entry(31, ANYONE)));

  static final Acl READ_ONLY = new Acl(List.of(new Entry(READ, ANYONE)));
  private static final int SMALLEST_ENTRY = 8;

  /** A permission bit mask for one identity or address range. */
  public record Entry(int permissions, String identity) {
    private boolean means(List<String> identities) {
      if (identity.equals(ANYONE) || identities.contains(identity)) {
        return true;
      }
      String range = identity.startsWith("ip:") ? addressBits(identity.substring(3)) : "";
      return !range.isEmpty()
          && identities.stream()
              .anyMatch(other ->
                  other.startsWith("ip:") && addressBits(other.substring(3)).startsWith(range));
    }
  }

  public Acl {
    entries = List.copyOf(entries);
  }

  /** Checks identity first: a record's {@code equals} is slow until it is optimised. */
  boolean isOpen() {
    return Objects.equals(this, OPEN);
  }

  /** Whether a client with these identities has any of the permissions. */
  public boolean allows(int permissions, List<String> identities) {
    for (Entry entry : entries) {
      if ((entry.permissions & permissions) != 0 && entry.means(identities)) {
        return true;
      }
    }
    return identities.contains(SUPER);
  }

  /** About how many bytes it has on the wire. */
  public long bytes() {
    return entries.stream().mapToLong(entry -> 11 + entry.identity().length()).sum();
  }

  /**
   * The bits of an address, prefixed with 4 or 6 for its family; for a range ({@code 10.1.0.0/16}),
   * the prefix bits. Empty if the text is neither.
   */
  public static String addressBits(String text) {
    String[] range = text.split("/", 2);
    boolean six = range[0].contains(":");
    long given = six ? range[0].replaceAll("[^:]+", "x").chars().filter(c -> c == 'x').count() : 4;
    String zeros = ":0".repeat((int) Math.max(0, 8 - given)) + ":";
    String all =
        range[0].contains("::")
            ? range[0].replaceFirst("::", zeros).replaceAll("^:|:$", "")
            : range[0];
    StringBuilder bits = new StringBuilder(six ? "6" : "4");
    for (String part : all.split(six ? ":" : "\\.", -1)) {
      if (!part.matches(six ? "[0-9a-fA-F]{1,4}" : "25[0-5]|2[0-4]\\d|1?\\d{1,2}")) {
        return "";
      }
      int value = Integer.parseInt(part, six ? 16 : 10);
      bits.append(Integer.toBinaryString(value | (six ? 1 << 16 : 1 << 8)).substring(1));
    }
    int fixed = range.length == 1 ? bits.length() - 1 : number(range[1]);
    boolean whole = bits.length() == (six ? 129 : 33) && fixed < bits.length();
    return whole && fixed >= 0 ? bits.substring(0, fixed + 1) : "";
  }

  private static int number(String text) {
    return text.matches("\\d{1,3}") ? Integer.parseInt(text) : -1;
  }

  /** The ACL as shown without ADMIN permission: digests keep the user and hide the hash. */
  Acl masked() {
    return new Acl(
        entries.stream()
            .map(each ->
                new Entry(each.permissions, each.identity.replaceAll("^(digest:.*?):.*", "$1:x")))
            .toList());
  }

  /** The open ACL, which is the most common, is written as zero entries. */
  void write(ByteWriter writer) {
    writer.int32(isOpen() ? 0 : entries.size());
    if (!isOpen()) {
      entries.forEach(entry -> writer.int32(entry.permissions).string(entry.identity));
    }
  }

  static Acl read(ByteReader reader) {
    List<Entry> entries = new ArrayList<>();
    for (int left = reader.count(SMALLEST_ENTRY); left > 0; left--) {
      entries.add(new Entry(reader.int32(), reader.string()));
    }
    return entries.isEmpty() ? OPEN : new Acl(entries);
  }
}
