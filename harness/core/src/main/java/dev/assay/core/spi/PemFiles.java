package dev.assay.core.spi;

import dev.assay.core.run.Arguments;
import dev.assay.core.run.Secrets;
import dev.assay.core.tls.Identity;
import java.io.IOException;
import java.io.StringReader;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.List;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.openssl.PEMKeyPair;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.util.encoders.DecoderException;

/**
 * Reads certificates and keys. A bad file is an {@link IllegalArgumentException} that names the
 * option and shows none of the content.
 *
 * @param source where the user has given the options, such as {@code --connect}
 */
record PemFiles(String source) {
  List<X509Certificate> certificates(String option, String file) {
    List<X509Certificate> all = new ArrayList<>();
    try {
      for (Object each : objects(Secrets.text(source + " " + option, file))) {
        if (each instanceof X509CertificateHolder certificate) {
          all.add(new JcaX509CertificateConverter().getCertificate(certificate));
        }
      }
    } catch (GeneralSecurityException _) {
      all.clear();
    }
    Arguments.refuse(
        all.isEmpty(),
        "%s %s=%s must hold certificates in PEM format".formatted(source, option, file));
    return all;
  }

  /** Given a key that does not match the certificate, a server would just disconnect. */
  Identity identity(String certFile, String keyFile) {
    List<X509Certificate> chain = certificates("cert", certFile);
    PublicKey certified = chain.getFirst().getPublicKey();
    try {
      PrivateKey key = key(keyFile, certified.getAlgorithm());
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
      Arguments.refuse(
          !signature.verify(signed), "%s key does not match %<s cert".formatted(source));
      return new Identity(chain, key);
    } catch (GeneralSecurityException | IOException _) {
      throw new IllegalArgumentException(
          "%s key=%s must hold the certificate's unencrypted %s key in PEM format"
              .formatted(source, keyFile, certified.getAlgorithm()));
    }
  }

  private PrivateKey key(String file, String algorithm)
      throws GeneralSecurityException, IOException {
    String text = Secrets.text(source + " key", file);
    for (Object each : objects(text)) {
      // cfssl and kubeadm write PKCS#1 or SEC 1, which the parser returns as a pair.
      if ((each instanceof PEMKeyPair pair ? pair.getPrivateKeyInfo() : each)
          instanceof PrivateKeyInfo key) {
        Secrets.remember(
            source + " key", List.of(text.replaceAll("(?s).*?KEY-----(.*?)-----END.*", "$1")));
        return KeyFactory.getInstance(algorithm)
            .generatePrivate(new PKCS8EncodedKeySpec(key.getEncoded()));
      }
    }
    throw new IOException("no key");
  }

  /** Empty if the text is malformed. */
  private static List<Object> objects(String text) {
    List<Object> all = new ArrayList<>();
    try (PEMParser parser = new PEMParser(new StringReader(text))) {
      for (Object each = parser.readObject(); each != null; each = parser.readObject()) {
        all.add(each);
      }
      return List.copyOf(all);
    } catch (IOException | DecoderException _) {
      return List.of();
    }
  }
}
