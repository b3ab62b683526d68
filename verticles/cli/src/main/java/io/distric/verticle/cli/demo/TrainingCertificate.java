package io.distric.verticle.cli.demo;

import io.distric.security.PemFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Creates the certificate that the nodes of a {@link TrainingCluster} use and trust. */
final class TrainingCertificate {

  private static final String NAME = "training";

  private TrainingCertificate() {}

  /** Writes a self-signed certificate and its key to a folder. Returns the settings of a node. */
  static Map<String, String> write(Path folder)
      throws IOException, InterruptedException, GeneralSecurityException {
    Path store = folder.resolve("keys.p12");
    generate(store);
    KeyStore keys = KeyStore.getInstance(store.toFile(), NAME.toCharArray());
    Path certificate = folder.resolve("node.pem");
    Path key = folder.resolve("node.key");
    Files.writeString(
        certificate, PemFile.text("CERTIFICATE", keys.getCertificate(NAME).getEncoded()));
    Files.writeString(
        key, PemFile.text("PRIVATE KEY", keys.getKey(NAME, NAME.toCharArray()).getEncoded()));
    return Map.of(
        "tls.certificateFile", certificate.toString(),
        "tls.keyFile", key.toString(),
        "tls.authoritiesFile", certificate.toString(),
        "tls.coordinators", NAME);
  }

  /** The JDK has no API that creates certificates. */
  private static void generate(Path store) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
    command.addAll(List.of("-genkeypair", "-keyalg", "EC", "-groupname", "secp256r1"));
    command.addAll(List.of("-alias", NAME, "-dname", "CN=" + NAME, "-validity", "1"));
    command.addAll(List.of("-ext", "san=dns:" + NAME + ",ip:127.0.0.1"));
    command.addAll(List.of("-keystore", store.toString(), "-storepass", NAME));
    Process keytool = new ProcessBuilder(command).redirectErrorStream(true).start();
    String output = String.join(" ", keytool.inputReader().readAllLines());
    if (keytool.waitFor() != 0) {
      throw new IOException("keytool cannot create a certificate for the training: " + output);
    }
  }
}
