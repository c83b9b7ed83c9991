package dev.assay.server.runtime;

import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Keys whose certificates sign themselves, made by Java's keytool in a folder. */
final class Certificates {
  static final String PASSWORD = "changeit";

  private final Path folder;
  private final Path all;

  Certificates(Path folder, String... names) throws IOException, InterruptedException {
    this.folder = folder;
    this.all = folder.resolve("all.p12");
    for (String name : names) {
      List<String> call = new ArrayList<>();
      call.add(Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
      call.addAll(List.of("-genkeypair", "-keyalg", "EC", "-ext", "san=" + subject(name)));
      call.addAll(List.of("-alias", name, "-dname", "CN=" + name));
      call.addAll(List.of("-keystore", all.toString(), "-storepass", PASSWORD));
      Process process = new ProcessBuilder(call).redirectErrorStream(true).start();
      byte[] output = process.getInputStream().readAllBytes();
      if (!process.waitFor(60, TimeUnit.SECONDS) || process.exitValue() != 0) {
        throw new IOException(call + ": " + new String(output, StandardCharsets.UTF_8));
      }
    }
  }

  /** All are for 127.0.0.1, except two. */
  private static String subject(String name) {
    return switch (name) {
      case "named" -> "dns:" + InetAddress.ofLiteral("127.0.0.1").getHostName();
      case "distant" -> "dns:distant.invalid";
      default -> "ip:127.0.0.1";
    };
  }

  /** A key store with the key of one. */
  Path keys(String name) throws IOException, GeneralSecurityException {
    KeyStore keys = empty();
    char[] password = PASSWORD.toCharArray();
    KeyStore from = KeyStore.getInstance(all.toFile(), password);
    keys.setKeyEntry(name, from.getKey(name, password), password, from.getCertificateChain(name));
    return write(keys, name + ".p12");
  }

  /** A key store with the certificates of some. */
  Path trusting(String... names) throws IOException, GeneralSecurityException {
    KeyStore certificates = empty();
    KeyStore from = KeyStore.getInstance(all.toFile(), PASSWORD.toCharArray());
    for (String name : names) {
      certificates.setCertificateEntry(name, from.getCertificate(name));
    }
    return write(certificates, "trusted.p12");
  }

  /** What a key store holds, as text. */
  static Path pem(Path store) throws IOException, GeneralSecurityException {
    char[] password = PASSWORD.toCharArray();
    KeyStore keys = KeyStore.getInstance(store.toFile(), password);
    List<String> lines = new ArrayList<>();
    for (var aliases = keys.aliases(); aliases.hasMoreElements(); ) {
      String alias = aliases.nextElement();
      if (keys.isKeyEntry(alias)) {
        add(lines, "PRIVATE KEY", keys.getKey(alias, password).getEncoded());
      }
      add(lines, "CERTIFICATE", keys.getCertificate(alias).getEncoded());
    }
    return Files.write(Path.of(store + ".pem"), lines);
  }

  private static KeyStore empty() throws IOException, GeneralSecurityException {
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    return store;
  }

  private Path write(KeyStore store, String name) throws IOException, GeneralSecurityException {
    Path file = folder.resolve(name);
    try (OutputStream out = Files.newOutputStream(file)) {
      store.store(out, PASSWORD.toCharArray());
    }
    return file;
  }

  private static void add(List<String> lines, String what, byte[] bytes) {
    lines.add("-----BEGIN " + what + "-----");
    lines.add(Base64.getMimeEncoder().encodeToString(bytes));
    lines.add("-----END " + what + "-----");
  }
}
