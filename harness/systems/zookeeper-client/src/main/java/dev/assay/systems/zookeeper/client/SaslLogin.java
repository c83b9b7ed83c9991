package dev.assay.systems.zookeeper.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.assay.core.machine.Machine;
import dev.assay.core.spi.ClientSecurity;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.proto.GetSASLRequest;
import org.apache.zookeeper.proto.SetSASLResponse;

/**
 * Logs in with DIGEST-MD5 (RFC 2831), ZooKeeper's mechanism for passwords. The JDK's client draws
 * its own nonce, with which no run on virtual time could be repeated.
 */
final class SaslLogin {
  private static final String REALM = "zk-sasl-md5";
  private static final String SERVICE = "zookeeper/" + REALM;
  private static final Pattern NONCE = Pattern.compile("(?:^|,)nonce=\"([^\"]*)\"");

  private SaslLogin() {}

  /** The server's nonce; empty if it does not offer the mechanism. */
  static Optional<String> begin(WireSocket socket) throws IOException {
    var answer = new SetSASLResponse();
    int code = socket.call(OpCode.sasl, new GetSASLRequest(new byte[0]), answer);
    return code != 0 || answer.getToken() == null
        ? Optional.empty()
        : NONCE
            .matcher(new String(answer.getToken(), UTF_8))
            .results()
            .findFirst()
            .map(it -> it.group(1));
  }

  static void logIn(WireSocket socket, ClientSecurity security) throws IOException {
    String nonce = begin(socket).orElseThrow(() -> new IOException("the server offers no SASL"));
    String own = hex(Machine.current().uniqueName());
    byte[] response = response(security.user(), security.password(), nonce, own).getBytes(UTF_8);
    var answer = new SetSASLResponse();
    if (socket.call(OpCode.sasl, new GetSASLRequest(response), answer) != 0
        || answer.getToken() == null) {
      throw new IOException("the server refused the user or the password");
    }
  }

  static String response(String user, String password, String nonce, String own) {
    var key = new ByteArrayOutputStream();
    key.writeBytes(
        md5(latinIfPossible(user), (":" + REALM + ":").getBytes(UTF_8), latinIfPossible(password)));
    key.writeBytes((":" + nonce + ":" + own).getBytes(UTF_8));
    String secret = HexFormat.of().formatHex(md5(key.toByteArray()));
    String proof =
        hex(
            String.join(
                ":", secret, nonce, "00000001", own, "auth", hex("AUTHENTICATE:" + SERVICE)));
    return ("charset=utf-8,username=\"%s\",realm=\"%s\",nonce=\"%s\",nc=00000001,cnonce=\"%s\","
            + "digest-uri=\"%s\",response=%s,qop=auth")
        .formatted(user.replaceAll("[\"\\\\]", "\\\\$0"), REALM, nonce, own, SERVICE, proof);
  }

  /** As the RFC demands. */
  private static byte[] latinIfPossible(String text) {
    Charset latin = StandardCharsets.ISO_8859_1;
    return text.getBytes(latin.newEncoder().canEncode(text) ? latin : UTF_8);
  }

  private static String hex(String text) {
    return HexFormat.of().formatHex(md5(text.getBytes(UTF_8)));
  }

  private static byte[] md5(byte[]... parts) {
    try {
      MessageDigest digest = MessageDigest.getInstance("MD5");
      Stream.of(parts).forEach(digest::update);
      return digest.digest();
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }
}
