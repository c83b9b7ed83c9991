package dev.assay.server.runtime;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;
import java.io.ByteArrayInputStream;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.ForkJoinPool;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/**
 * TLS for client or quorum connections, set by ZooKeeper's keys, from PEM files or key stores.
 *
 * @param dialling for outgoing connections; empty if they are plain
 * @param unified whether a port accepts both TLS and plain connections
 * @param checksAddress whether the certificate of a connecting party must name its IP address, or a
 *     host that {@link ReverseNames} finds
 */
record Tls(
    SslContext accepting, Optional<SslContext> dialling, boolean unified, boolean checksAddress) {
  /** The first byte of a TLS connection. A plain one begins with a small length or a letter. */
  private static final byte HANDSHAKE = 22;

  /** The keys that are read here; each may begin with {@code ssl.quorum.} as well. */
  static final String KEYS =
      " ssl.keyStore.location ssl.keyStore.password ssl.keyStore.passwordPath ssl.keyStore.type"
          + " ssl.trustStore.location ssl.trustStore.password ssl.trustStore.passwordPath"
          + " ssl.trustStore.type ssl.protocol ssl.enabledProtocols ssl.ciphersuites ssl.clientAuth"
          + " ssl.hostnameVerification ssl.clientHostnameVerification"
          + " ssl.allowReverseDnsLookup";

  private static final Pattern CERTIFICATE =
      Pattern.compile("-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----");

  /** Reads the files; throws {@link StartFailure}. The keys begin with {@code prefix}. */
  static Tls of(Settings settings, String prefix, boolean dials, boolean unified) {
    ClientAuth auth =
        settings.find(prefix + "clientAuth").map(Tls::clientAuth).orElse(ClientAuth.REQUIRE);
    boolean names = settings.flag(prefix + "hostnameVerification", true);
    boolean quorum = prefix.equals("ssl.quorum.");
    boolean addresses = settings.flag(prefix + "clientHostnameVerification", quorum) && names;
    boolean reverse = settings.flag(prefix + "allowReverseDnsLookup", quorum) && addresses;
    try {
      Store keys = Store.of(settings, prefix + "keyStore");
      SslContextBuilder server = keys.server();
      SslContextBuilder client = keys.client();
      for (SslContextBuilder each : List.of(server, client)) {
        each.sslProvider(SslProvider.JDK);
        settings
            .text(prefix + "enabledProtocols")
            .or(() -> settings.text(prefix + "protocol").filter(name -> !name.equals("TLS")))
            .ifPresent(list -> each.protocols(list.split(" *, *", -1)));
        settings
            .text(prefix + "ciphersuites")
            .ifPresent(list -> each.ciphers(List.of(list.split(" *, *", -1))));
        if (auth != ClientAuth.NONE || settings.has(prefix + "trustStore.location")) {
          X509ExtendedTrustManager trust = Store.of(settings, prefix + "trustStore").trust();
          each.trustManager(reverse ? new ReverseNames(trust) : trust);
        }
      }
      SslContext accepting = server.clientAuth(auth).build();
      // Unknown protocols and cipher suites are only detected when an engine is created.
      var _ = accepting.newEngine(ByteBufAllocator.DEFAULT);
      SslContext dialling = client.endpointIdentificationAlgorithm(names ? "HTTPS" : "").build();
      return new Tls(accepting, Optional.of(dialling).filter(_ -> dials), unified, addresses);
    } catch (GeneralSecurityException | IOException | IllegalArgumentException e) {
      throw StartFailure.usage(
          "cannot set up TLS from the %s* settings: %s".formatted(prefix, e.getMessage()));
    }
  }

  private static ClientAuth clientAuth(Setting setting) {
    return switch (setting.value().toLowerCase(Locale.ROOT)) {
      case "need", "require", "" -> ClientAuth.REQUIRE;
      case "want", "optional" -> ClientAuth.OPTIONAL;
      case "none" -> ClientAuth.NONE;
      default -> throw setting.wrong("must be need, want or none");
    };
  }

  /** The same for a port that never accepts plain connections. */
  Tls exclusive() {
    return new Tls(accepting, dialling, false, checksAddress);
  }

  /** Adds TLS to the pipeline of an accepted connection. */
  void accept(SocketChannel channel) {
    channel.pipeline().addLast(unified ? new Unification() : handler(channel));
  }

  /** Handshakes run outside the loop, so that many new clients do not delay the connected ones. */
  private SslHandler handler(Channel channel) {
    String host = ClientView.host(channel);
    SslHandler handler = accepting.newHandler(channel.alloc(), host, 0, ForkJoinPool.commonPool());
    SSLParameters parameters = handler.engine().getSSLParameters();
    parameters.setEndpointIdentificationAlgorithm(checksAddress ? "HTTPS" : "");
    handler.engine().setSSLParameters(parameters);
    return handler;
  }

  /** Adds TLS to an outgoing connection; the peer's certificate must name that host. */
  void dial(SocketChannel channel, Address to) {
    dialling.ifPresent(
        tls -> channel.pipeline().addLast(tls.newHandler(channel.alloc(), to.host(), to.port())));
  }

  /** The identity in the client's certificate, in ACL form; empty without one. */
  static List<String> identities(Channel channel) {
    SslHandler tls = channel.pipeline().get(SslHandler.class);
    try {
      return tls == null
          ? List.of()
          : List.of("x509:" + tls.engine().getSession().getPeerPrincipal().getName());
    } catch (SSLPeerUnverifiedException nobody) {
      return List.of();
    }
  }

  /** Decides on the first byte; Netty's handler waits for five, but a word has only four. */
  private final class Unification extends ChannelInboundHandlerAdapter {
    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
      ByteBuf bytes = (ByteBuf) message;
      if (bytes.getByte(bytes.readerIndex()) == HANDSHAKE) {
        context.pipeline().replace(this, null, handler(context.channel()));
      } else {
        context.pipeline().remove(this);
      }
      context.fireChannelRead(message);
    }
  }

  /** A file of keys or of certificates. */
  private record Store(File file, String password, boolean pem) {
    static Store of(Settings settings, String key) throws IOException {
      File file = new File(settings.text(key + ".location").orElse(""));
      if (file.isDirectory() || !file.canRead()) {
        throw new IOException("cannot read " + key + ".location: '" + file + "'");
      }
      Optional<String> passwordFile = settings.text(key + ".passwordPath");
      String password =
          passwordFile.isPresent()
              ? Files.readString(Path.of(passwordFile.get())).strip()
              : settings.text(key + ".password").orElse("");
      String type = settings.text(key + ".type").orElse(file.getName()).toLowerCase(Locale.ROOT);
      return new Store(file, password, type.endsWith("pem"));
    }

    SslContextBuilder server() throws GeneralSecurityException, IOException {
      return pem
          ? SslContextBuilder.forServer(file, file, secret())
          : SslContextBuilder.forServer(factory());
    }

    SslContextBuilder client() throws GeneralSecurityException, IOException {
      SslContextBuilder client = SslContextBuilder.forClient();
      return pem ? client.keyManager(file, file, secret()) : client.keyManager(factory());
    }

    @Nullable String secret() {
      return password.isEmpty() ? null : password;
    }

    KeyManagerFactory factory() throws GeneralSecurityException, IOException {
      var keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
      keys.init(KeyStore.getInstance(file, password.toCharArray()), password.toCharArray());
      return keys;
    }

    X509ExtendedTrustManager trust() throws GeneralSecurityException, IOException {
      var trusted = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      trusted.init(pem ? certificates() : KeyStore.getInstance(file, password.toCharArray()));
      return (X509ExtendedTrustManager) trusted.getTrustManagers()[0];
    }

    /** The certificates of a PEM file, which may hold a key too. */
    private KeyStore certificates() throws GeneralSecurityException, IOException {
      KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
      store.load(null, null);
      Matcher found = CERTIFICATE.matcher(Files.readString(file.toPath(), ISO_8859_1));
      while (found.find()) {
        var text = new ByteArrayInputStream(found.group().getBytes(ISO_8859_1));
        store.setCertificateEntry(
            "" + store.size(), CertificateFactory.getInstance("X.509").generateCertificate(text));
      }
      if (store.size() == 0) {
        throw new IOException("no certificate in " + file);
      }
      return store;
    }
  }
}
