package io.distric.verticle.launch;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;

/** An authority that signs certificates for tests, with the keytool of the JDK. */
final class TestAuthority {

  private static final String PASSWORD = "changeit";

  private final Path dir;
  private final Path store;

  /** Creates an authority with a folder for its files. */
  TestAuthority(Path dir) throws IOException, InterruptedException, GeneralSecurityException {
    this.dir = Files.createDirectories(dir);
    this.store = dir.resolve("store.p12");
    keytool("authority", "-ext", "bc:c");
    write("authority");
  }

  /**
   * Signs a certificate.
   *
   * @param name common name
   * @param addresses subject alternative names in the form of keytool, {@code ip:127.0.0.1}
   * @return settings of the section {@code tls} that name the files
   */
  Map<String, String> sign(String name, String addresses)
      throws IOException, InterruptedException, GeneralSecurityException {
    keytool(name, "-signer", "authority", "-ext", "san=" + addresses);
    write(name);
    return Map.of(
        "tls.certificateFile",
        dir.resolve(name + ".pem").toString(),
        "tls.keyFile",
        dir.resolve(name + ".key").toString(),
        "tls.authoritiesFile",
        dir.resolve("authority.pem").toString());
  }

  /** Signs a certificate whose only name is a common name, which need not be a valid file name. */
  void signCommonName(String file, String commonName)
      throws IOException, InterruptedException, GeneralSecurityException {
    keytool(file, commonName, List.of("-signer", "authority"));
    write(file);
  }

  private void keytool(String name, String... more) throws IOException, InterruptedException {
    keytool(name, name, List.of(more));
  }

  private void keytool(String name, String commonName, List<String> more)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
    command.addAll(List.of("-J-XX:TieredStopAtLevel=1", "-genkeypair", "-keyalg", "EC"));
    command.addAll(List.of("-alias", name, "-dname", "CN=" + commonName, "-validity", "30"));
    command.addAll(List.of("-keystore", store.toString(), "-storepass", PASSWORD));
    command.addAll(more);
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, process.waitFor(), output);
  }

  private void write(String name) throws IOException, GeneralSecurityException {
    KeyStore keys = KeyStore.getInstance("PKCS12");
    try (InputStream file = Files.newInputStream(store)) {
      keys.load(file, PASSWORD.toCharArray());
    }
    Files.writeString(
        dir.resolve(name + ".pem"), pem("CERTIFICATE", keys.getCertificate(name).getEncoded()));
    Files.writeString(
        dir.resolve(name + ".key"),
        pem("PRIVATE KEY", keys.getKey(name, PASSWORD.toCharArray()).getEncoded()));
  }

  private static String pem(String type, byte[] content) {
    String base64 = Base64.getMimeEncoder().encodeToString(content);
    return "-----BEGIN %s-----%n%s%n-----END %s-----%n".formatted(type, base64, type);
  }
}
