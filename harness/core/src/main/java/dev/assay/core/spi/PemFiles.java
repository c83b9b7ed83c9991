package dev.assay.core.spi;

import dev.assay.core.run.Arguments;
import dev.assay.core.run.Secrets;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.TrustManagerFactory;

/**
 * Reads the files of {@code --connect}. A bad file is an {@link IllegalArgumentException} that
 * names the option and shows none of the content.
 */
final class PemFiles {
  private static final Pattern CERTIFICATE = block("CERTIFICATE");
  private static final Pattern KEY = block("(?:RSA |EC )?PRIVATE KEY");

  private PemFiles() {}

  private static Pattern block(String label) {
    return Pattern.compile("-----BEGIN (" + label + ")-----([A-Za-z0-9+/=\\s]+)-----END");
  }

  private static String text(String option, String file) {
    return Secrets.text("--connect " + option, file);
  }

  /** Trusts the certificates of the file; without a file, the JDK's authorities. */
  static TrustManagerFactory trust(String file) throws GeneralSecurityException, IOException {
    KeyStore store = emptyStore();
    for (Certificate each : file.isEmpty() ? List.<Certificate>of() : certificates("ca", file)) {
      store.setCertificateEntry("ca" + store.size(), each);
    }
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(file.isEmpty() ? null : store);
    return trust;
  }

  /** The client's certificate chain and key; without files, none. */
  static KeyManagerFactory keys(String certFile, String keyFile)
      throws GeneralSecurityException, IOException {
    KeyStore store = emptyStore();
    if (!certFile.isEmpty()) {
      List<Certificate> chain = certificates("cert", certFile);
      PrivateKey key = key(keyFile, chain.getFirst().getPublicKey());
      requirePair(key, chain.getFirst().getPublicKey());
      store.setKeyEntry("client", key, new char[0], chain.toArray(Certificate[]::new));
    }
    KeyManagerFactory keys = KeyManagerFactory.getInstance("SunX509");
    keys.init(store, new char[0]);
    return keys;
  }

  /** Given a key that does not match the certificate, a server would just disconnect. */
  private static void requirePair(PrivateKey key, PublicKey certified)
      throws GeneralSecurityException {
    Signature signature =
        Signature.getInstance(
            switch (key.getAlgorithm()) {
              case "RSA" -> "SHA256withRSA";
              case "EC" -> "SHA256withECDSA";
              default -> key.getAlgorithm();
            });
    signature.initSign(key);
    byte[] signed = signature.sign();
    signature.initVerify(certified);
    Arguments.refuse(!signature.verify(signed), "--connect key does not match --connect cert");
  }

  private static KeyStore emptyStore() throws GeneralSecurityException, IOException {
    KeyStore store = KeyStore.getInstance("JKS");
    store.load(null, null);
    return store;
  }

  private static List<Certificate> certificates(String option, String file) {
    Matcher block = CERTIFICATE.matcher(text(option, file));
    List<Certificate> all = new ArrayList<>();
    try {
      while (block.find()) {
        ByteArrayInputStream der = new ByteArrayInputStream(bytes(block));
        all.add(CertificateFactory.getInstance("X.509").generateCertificate(der));
      }
    } catch (GeneralSecurityException | IllegalArgumentException _) {
      all.clear();
    }
    Arguments.refuse(
        all.isEmpty(),
        "--connect %s=%s must hold certificates in PEM format".formatted(option, file));
    return all;
  }

  private static PrivateKey key(String file, PublicKey certified) {
    Matcher block = KEY.matcher(text("key", file));
    try {
      if (block.find()) {
        Secrets.remember("--connect key", List.of(block.group(2)));
        boolean pkcs8 = block.group(1).equals("PRIVATE KEY");
        return KeyFactory.getInstance(certified.getAlgorithm())
            .generatePrivate(
                new PKCS8EncodedKeySpec(pkcs8 ? bytes(block) : pkcs8(bytes(block), certified)));
      }
    } catch (GeneralSecurityException | IllegalArgumentException _) {
      // Reported below.
    }
    throw new IllegalArgumentException(
        "--connect key=%s must hold the certificate's unencrypted %s key in PEM format"
            .formatted(file, certified.getAlgorithm()));
  }

  private static byte[] bytes(Matcher block) {
    return Base64.getMimeDecoder().decode(block.group(2));
  }

  /**
   * Wraps a PKCS#1 or SEC 1 key, which cfssl and kubeadm write and the JDK does not read, as
   * PKCS#8: a sequence of version 0, the algorithm of the public key, and the key as octets.
   */
  private static byte[] pkcs8(byte[] key, PublicKey certified) {
    byte[] info = certified.getEncoded();
    int start = 2 + (info[1] < 0 ? info[1] & 0x7f : 0);
    int algorithm = 2 + info[start + 1];
    int content = 3 + algorithm + 4 + key.length;
    return ByteBuffer.allocate(4 + content)
        .put(new byte[] {0x30, (byte) 0x82})
        .putShort((short) content)
        .put(new byte[] {0x02, 1, 0})
        .put(info, start, algorithm)
        .put(new byte[] {0x04, (byte) 0x82})
        .putShort((short) key.length)
        .put(key)
        .array();
  }
}
