package dev.assay.core.tls;

import java.io.ByteArrayOutputStream;
import java.io.Serial;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.NoSuchAlgorithmException;
import java.security.PrivateKey;
import java.security.Provider;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.Security;
import java.security.Signature;
import java.security.SignatureException;
import java.security.SignatureSpi;
import java.security.interfaces.ECKey;
import java.security.interfaces.ECPrivateKey;
import java.security.interfaces.RSAKey;
import java.security.interfaces.RSAPrivateKey;
import java.security.spec.AlgorithmParameterSpec;
import java.security.spec.ECParameterSpec;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Takes the chance out of TLS, so that a run on virtual time sends the same bytes each time. Such
 * connections never leave the emulated network.
 */
final class Repeatable {
  private Repeatable() {}

  /** A generator whose bytes depend only on these. */
  static SecureRandom random(byte[]... seeds) throws NoSuchAlgorithmException {
    SecureRandom random = SecureRandom.getInstance("SHA1PRNG");
    Stream.of(seeds).forEach(random::setSeed);
    return random;
  }

  /**
   * The JDK's handshake signs with a generator of its own, whatever its context has. Only {@link
   * Signers} accepts the returned key.
   */
  static PrivateKey signingAlike(PrivateKey key) {
    Security.addProvider(Signers.INSTANCE);
    return switch (key) {
      case ECPrivateKey curve -> new CurveKey(curve);
      case RSAPrivateKey rsa -> new RsaKey(rsa);
      // EdDSA uses no random numbers.
      default -> key;
    };
  }

  /** Like a key in a hardware token, it hides its secret from the JDK's providers. */
  private sealed interface Hidden extends PrivateKey {
    PrivateKey real();

    @Override
    default String getAlgorithm() {
      return real().getAlgorithm();
    }

    @Override
    default @Nullable String getFormat() {
      return null;
    }

    @Override
    default byte @Nullable [] getEncoded() {
      return null;
    }
  }

  private record CurveKey(ECPrivateKey real) implements Hidden, ECKey {
    @Override
    public ECParameterSpec getParams() {
      return real.getParams();
    }
  }

  private record RsaKey(RSAPrivateKey real) implements Hidden, RSAKey {
    @Override
    public BigInteger getModulus() {
      return real.getModulus();
    }

    @Override
    public @Nullable AlgorithmParameterSpec getParams() {
      return real.getParams();
    }
  }

  private static final class Signers extends Provider {
    static final Signers INSTANCE = new Signers();
    @Serial private static final long serialVersionUID = 1;

    Signers() {
      super("AssayRepeatable", "1", "signs for clients on virtual time");
      for (String hash : List.of("SHA256", "SHA384", "SHA512")) {
        offer(hash + "withECDSA");
        offer(hash + "withRSA");
      }
      offer("RSASSA-PSS");
    }

    private void offer(String algorithm) {
      putService(
          new Service(this, "Signature", algorithm, Signer.class.getName(), null, null) {
            @Override
            public boolean supportsParameter(Object key) {
              return key instanceof Hidden;
            }

            @Override
            public Object newInstance(@Nullable Object unused) {
              return new Signer(algorithm);
            }
          });
    }
  }

  /** As in RFC 6979, the nonce depends on the key and the message, and so reveals nothing. */
  private static final class Signer extends SignatureSpi {
    private final String algorithm;
    private final ByteArrayOutputStream message = new ByteArrayOutputStream();
    private @Nullable PrivateKey key;
    private @Nullable AlgorithmParameterSpec parameters;

    Signer(String algorithm) {
      this.algorithm = algorithm;
    }

    @Override
    protected void engineInitSign(PrivateKey hidden) {
      key = ((Hidden) hidden).real();
    }

    @Override
    protected void engineSetParameter(AlgorithmParameterSpec given) {
      parameters = given;
    }

    @Override
    protected void engineUpdate(byte one) {
      message.write(one);
    }

    @Override
    protected void engineUpdate(byte[] bytes, int from, int length) {
      message.write(bytes, from, length);
    }

    @Override
    protected byte[] engineSign() throws SignatureException {
      PrivateKey real = Objects.requireNonNull(key);
      try {
        Signature signature = Signature.getInstance(algorithm);
        signature.initSign(real, random(real.getEncoded(), message.toByteArray()));
        if (parameters != null) {
          signature.setParameter(parameters);
        }
        signature.update(message.toByteArray());
        return signature.sign();
      } catch (GeneralSecurityException e) {
        throw new SignatureException(e);
      }
    }

    @Override
    protected void engineInitVerify(PublicKey unused) throws InvalidKeyException {
      throw new InvalidKeyException("it only signs");
    }

    @Override
    protected boolean engineVerify(byte[] unused) throws SignatureException {
      throw new SignatureException("it only signs");
    }

    @Override
    @SuppressWarnings("deprecation")
    protected void engineSetParameter(String name, Object value) {
      throw new UnsupportedOperationException(name);
    }

    @Override
    @SuppressWarnings("deprecation")
    protected Object engineGetParameter(String name) {
      throw new UnsupportedOperationException(name);
    }
  }
}
