package dev.assay.core.tls;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Instant;
import java.util.Collection;
import java.util.Date;
import java.util.List;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.ContentSigner;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.util.IPAddress;

/**
 * Issues the certificates of a test cluster. Its keys follow from fixed texts, so that a replay has
 * the same ones. They exercise a server's TLS, and protect nothing.
 */
public final class TestAuthority {
  private static final String NAME = "assay-test-authority";
  private static final Instant FROM = Instant.parse("2000-01-01T00:00:00Z");
  private static final Instant UNTIL = Instant.parse("2199-01-01T00:00:00Z");

  private TestAuthority() {}

  public static Identity own() {
    return issued(NAME, List.of());
  }

  /** A certificate for a client, and for a server with these names or addresses. */
  @SuppressWarnings("JavaUtilDate")
  public static Identity issued(String name, Collection<String> hosts) {
    try {
      KeyPair pair = pair(name);
      var certificate =
          new JcaX509v3CertificateBuilder(
              new X500Name("CN=" + NAME),
              BigInteger.valueOf(Integer.toUnsignedLong(name.hashCode()) + 1),
              Date.from(FROM),
              Date.from(UNTIL),
              new X500Name("CN=" + name),
              pair.getPublic());
      certificate.addExtension(
          Extension.basicConstraints, true, new BasicConstraints(name.equals(NAME)));
      if (!hosts.isEmpty()) {
        GeneralName[] all = hosts.stream().map(TestAuthority::host).toArray(GeneralName[]::new);
        certificate.addExtension(Extension.subjectAlternativeName, false, new GeneralNames(all));
      }
      ContentSigner signer =
          new JcaContentSignerBuilder("SHA256withECDSA")
              .setSecureRandom(Repeatable.random((name + hosts).getBytes(UTF_8)))
              .build(pair(NAME).getPrivate());
      X509Certificate signed =
          new JcaX509CertificateConverter().getCertificate(certificate.build(signer));
      return new Identity(List.of(signed), pair.getPrivate());
    } catch (GeneralSecurityException | IOException | OperatorCreationException e) {
      throw new IllegalStateException(e);
    }
  }

  private static GeneralName host(String host) {
    return new GeneralName(
        IPAddress.isValid(host) ? GeneralName.iPAddress : GeneralName.dNSName, host);
  }

  private static KeyPair pair(String name) throws GeneralSecurityException {
    KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
    generator.initialize(
        new ECGenParameterSpec("secp256r1"), Repeatable.random(name.getBytes(UTF_8)));
    return generator.generateKeyPair();
  }
}
