package dev.assay.server.node;

import dev.assay.server.client.ClientRequest;
import dev.assay.server.tree.Acl;
import dev.assay.server.tree.Caller;
import dev.assay.server.tree.Code;
import dev.assay.server.tree.CreateMode;
import dev.assay.server.tree.Request;
import dev.assay.server.tree.State;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import javax.security.auth.x500.X500Principal;
import org.jspecify.annotations.Nullable;

/** Authenticates clients, and converts the ACLs that they request to their stored form. */
class Authentication {
  /** The schemes that authenticate a client, and to which {@code auth} expands in an ACL. */
  private static final List<String> PROVING = List.of("digest", "x509", "key");

  private final Flags flags;
  private final TrustedRouters routers;
  private final MessageDigest digest;
  private final List<String> schemes = new ArrayList<>(List.of("ip"));

  /** Clients must authenticate with one of these schemes; empty if that is not required. */
  private final List<String> required;

  /** Throws {@link IllegalArgumentException} if the flags ask for an unsupported feature. */
  Authentication(Flags flags) {
    this.flags = flags;
    routers = new TrustedRouters(flags.texts(TrustedRouters.FLAG));
    String algorithm = flags.text("DigestAuthenticationProvider.digestAlg", "SHA1");
    try {
      digest = MessageDigest.getInstance(algorithm);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalArgumentException("unknown digest algorithm " + algorithm, e);
    }
    if (flags.on("DigestAuthenticationProvider.enabled", "true")) {
      schemes.add("digest");
    }
    for (String scheme : List.of("x509", "ensemble", "key")) {
      String provider = "(?i).*\\." + scheme + "AuthenticationProvider";
      if (flags.texts("authProvider").stream().anyMatch(name -> name.matches(provider))) {
        schemes.add(scheme);
      }
    }
    if (flags.on("sessionRequireClientSASLAuth", "false")) {
      throw new IllegalArgumentException(
          "sessionRequireClientSASLAuth=true: SASL is not supported; to require authentication, use"
              + " enforce.auth.enabled");
    }
    boolean enforced = flags.on("enforce.auth.enabled", "false");
    required = enforced ? flags.texts("enforce.auth.schemes") : List.of();
    // Not ip: every client has an address, so it would admit them all.
    List<String> usable = PROVING.stream().filter(schemes::contains).toList();
    if (enforced && (required.isEmpty() || !usable.containsAll(required))) {
      throw new IllegalArgumentException(
          "enforce.auth.enabled=true: enforce.auth.schemes is %s, but must list one or more of %s"
              .formatted(required.isEmpty() ? "empty" : required, usable));
    }
  }

  /** A client's identities before it authenticates, derived from its connection. */
  List<String> initial(List<String> byConnection) {
    List<String> identities = new ArrayList<>(routers.resolve(byConnection));
    // A certificate may have an empty subject, which must not match an unset superuser.
    String superUser = flags.text("X509AuthenticationProvider.superUser", "");
    if (flags.text("skipACL", "no").equals("yes")
        || (!superUser.isEmpty() && identities.contains("x509:" + superUser))) {
      identities.add(Acl.SUPER);
    }
    if (flags.on("enforceQuota", "false")) {
      identities.add(Caller.HELD_TO_QUOTAS);
    }
    return identities;
  }

  /** Whether these identities meet the authentication requirement. */
  boolean suffices(List<String> identities) {
    return required.isEmpty()
        || identities.stream().anyMatch(known -> required.contains(scheme(known)));
  }

  /**
   * Adds the proven identity to the connection. Returns AUTH_FAILED if the proof fails, and
   * BAD_ARGUMENTS if the client wants another ensemble; it then gets no answer, and keeps looking.
   */
  Code authenticate(Connection connection, ClientRequest.Authenticate request, State state) {
    String scheme = request.scheme();
    String proof = new String(request.proof(), StandardCharsets.UTF_8);
    boolean known = connection.identities().stream().anyMatch(id -> scheme(id).equals(scheme));
    if (!schemes.contains(scheme)) {
      return Code.AUTH_FAILED;
    }
    return switch (scheme) {
      case "digest" -> {
        String user = proof.split(":", 2)[0];
        byte[] hash = digest.digest(hashed(proof).getBytes(StandardCharsets.UTF_8));
        String id = user + ":" + Base64.getEncoder().encodeToString(hash);
        if (id.equals(flags.text("DigestAuthenticationProvider.superDigest", ""))) {
          connection.identify(Acl.SUPER);
        }
        connection.identify("digest:" + id);
        yield Code.OK;
      }
      case "key" -> key(connection, proof, state.data("/key"));
      case "ensemble" -> {
        List<String> names = flags.texts("ensembleAuthName");
        boolean ours = proof.isEmpty() || names.isEmpty() || names.contains(proof);
        yield ours ? Code.OK : Code.BAD_ARGUMENTS;
      }
      // These schemes are proven by the connection itself, or not at all.
      default -> known ? Code.OK : Code.AUTH_FAILED;
    };
  }

  /** The part of the credentials that is hashed: all of it. */
  String hashed(String userAndPassword) {
    return userAndPassword;
  }

  /** ZooKeeper's example scheme: the proof is a multiple of the number in {@code /key}. */
  private static Code key(Connection connection, String proof, byte @Nullable [] key) {
    try {
      int number = key == null ? 0 : Integer.parseInt(new String(key, StandardCharsets.UTF_8));
      if (number == 0 || Integer.parseInt(proof) % number == 0) {
        connection.identify("key:");
        return Code.OK;
      }
    } catch (NumberFormatException noNumber) {
      return Code.AUTH_FAILED;
    }
    return Code.AUTH_FAILED;
  }

  /** Validates a change and resolves its ACLs for replication; an invalid one is refused. */
  Request.Single prepared(Request.Single request, List<String> identities) {
    if (request instanceof Request.SetAcl(String path, Acl asked, int version)) {
      Acl acl = stored(asked, identities);
      return acl.entries().isEmpty()
          ? new Request.Refused(Code.INVALID_ACL)
          : new Request.SetAcl(path, acl, version);
    }
    if (request instanceof Request.Import imported
        && !imported.node().acl().entries().stream().allMatch(each -> valid(each.identity()))) {
      return new Request.Refused(Code.INVALID_ACL);
    }
    if (!(request instanceof Request.Create create)) {
      return request;
    }
    CreateMode mode = create.mode();
    long ttl = create.ttlMillis();
    Acl acl = stored(create.acl(), identities);
    if (mode.ttl() && !flags.on("extendedTypesEnabled", "false")) {
      return new Request.Refused(Code.UNIMPLEMENTED);
    }
    if (mode.ttl() ? ttl < 1 || ttl > Request.Create.MAX_TTL_MILLIS : ttl >= 0) {
      return new Request.Refused(Code.BAD_ARGUMENTS);
    }
    return acl.entries().isEmpty()
        ? new Request.Refused(Code.INVALID_ACL)
        : new Request.Create(create.path(), create.data(), mode, create.stat(), acl, ttl);
  }

  /** The ACL to store, with {@code auth} expanded to the caller; empty if it is invalid. */
  private Acl stored(Acl asked, List<String> identities) {
    if (asked.equals(Acl.OPEN)) {
      return Acl.OPEN;
    }
    List<Acl.Entry> stored = new ArrayList<>();
    for (Acl.Entry entry : asked.entries().stream().distinct().toList()) {
      List<String> meant =
          scheme(entry.identity()).equals("auth")
              ? identities.stream().filter(known -> PROVING.contains(scheme(known))).toList()
              : valid(entry.identity()) ? List.of(entry.identity()) : List.of();
      if (meant.isEmpty()) {
        return new Acl(List.of());
      }
      meant.forEach(identity -> stored.add(new Acl.Entry(entry.permissions(), identity)));
    }
    return new Acl(stored);
  }

  private boolean valid(String identity) {
    String scheme = scheme(identity);
    String id = identity.substring(Math.min(identity.length(), scheme.length() + 1));
    return identity.equals(Acl.ANYONE)
        || (schemes.contains(scheme)
            && switch (scheme) {
              case "ip" -> !Acl.addressBits(id).isEmpty();
              case "digest" -> id.matches("[^:]*:[^:]+");
              case "x509" -> distinguished(id);
              default -> scheme.equals("key");
            });
  }

  private static boolean distinguished(String name) {
    try {
      return !new X500Principal(name).getName().isEmpty();
    } catch (IllegalArgumentException noName) {
      return false;
    }
  }

  private static String scheme(String identity) {
    return identity.split(":", 2)[0];
  }
}
