package dev.assay.server.node;

import dev.assay.server.client.ClientRequest.Connect;
import dev.assay.server.tree.Acl;
import java.util.List;

/** The addresses from which a ring's router may assert the address of its client. */
final class TrustedRouters {
  static final String FLAG = "ring.trustedRouters";

  private final Acl trusted;

  /** Throws {@link IllegalArgumentException} unless each entry is an address or a range. */
  TrustedRouters(List<String> ranges) {
    for (String range : ranges) {
      if (Acl.addressBits(range).isEmpty()) {
        throw new IllegalArgumentException(
            "%s has the invalid entry '%s': list addresses or ranges, as in 10.0.0.5,10.0.1.0/24"
                .formatted(FLAG, range));
      }
    }
    trusted = new Acl(ranges.stream().map(each -> new Acl.Entry(Acl.READ, "ip:" + each)).toList());
  }

  /**
   * The identities of the client behind a connection. A router's own never pass to its client, and
   * the address that an untrusted router claims is replaced by one that no ACL matches.
   */
  List<String> resolve(List<String> byConnection) {
    for (String each : byConnection) {
      if (each.startsWith(Connect.FORWARDED)) {
        String address = each.substring(Connect.FORWARDED.length());
        boolean valid = !address.contains("/") && !Acl.addressBits(address).isEmpty();
        return List.of("ip:" + (valid && trusted.allows(Acl.READ, byConnection) ? address : "?"));
      }
    }
    return byConnection;
  }
}
