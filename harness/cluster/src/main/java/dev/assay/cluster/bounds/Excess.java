package dev.assay.cluster.bounds;

import dev.assay.core.system.Bounds;
import dev.assay.core.system.Bounds.Resource;
import java.util.Locale;

/** A tenant's use of too much of a resource; {@code what} follows its name in a sentence. */
record Excess(Tenant tenant, Resource resource, String what) {
  static Excess over(Tenant tenant, Resource resource, long limit) {
    return new Excess(tenant, resource, exceeded(resource, limit));
  }

  static String exceeded(Resource resource, long limit) {
    return "exceeded its bound of " + amount(resource, limit);
  }

  static String amount(Resource resource, long number) {
    return switch (resource) {
      case PROCESSES -> String.format(Locale.ROOT, "%,d processes and threads", number);
      case MEMORY -> size(number) + " of memory";
      case LOG -> size(number) + " of log output";
      case DISK -> size(number) + " of disk space";
    };
  }

  private static String size(long bytes) {
    if (bytes % (1L << 30) == 0) {
      return (bytes >> 30) + " GiB";
    }
    boolean mebibytes = bytes % (1L << 20) == 0 || bytes > 1L << 30;
    return String.format(
        Locale.ROOT, mebibytes ? "%,d MiB" : "%,d KiB", bytes >> (mebibytes ? 20 : 10));
  }

  String sentences() {
    return sentences(tenant.title(), resource, what);
  }

  static String sentences(String title, Resource resource, String what) {
    return ("%s %s, so Assay killed it and ended the run. To allow more, set bounds.%s in the"
            + " description, or else %s=%s=%s.")
        .formatted(
            title,
            what,
            resource.word(),
            Bounds.VARIABLE,
            resource.word(),
            resource == Resource.PROCESSES ? "N" : "SIZE");
  }
}
