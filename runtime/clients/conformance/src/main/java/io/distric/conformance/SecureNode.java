package io.distric.conformance;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A coordinator that requires TLS, and the certificate for its workers. Thread-safe. */
final class SecureNode implements AutoCloseable {

  private static final String PASSWORD = "conformance";

  private final Path dir;
  private final Coordinators coordinator;

  /** Creates the certificates in a new folder, and starts the coordinator. */
  SecureNode(Path jar, Path dir) {
    this.dir = dir;
    try {
      Files.createDirectories(dir);
      create("authority", "-ext", "bc:c");
      create("stranger", "-ext", "bc:c");
      create("node", "-signer", "authority", "-ext", "san=dns:node,ip:127.0.0.1");
      create("worker", "-signer", "authority", "-ext", "san=dns:worker");
      create("expired", "-signer", "authority", "-startdate", "-9d", "-validity", "1");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
    this.coordinator =
        new Coordinators(
            jar,
            dir,
            1,
            Map.of(
                "DISTRIC_TLS_CERTIFICATE_FILE", file("node.pem"),
                "DISTRIC_TLS_KEY_FILE", file("node.key"),
                "DISTRIC_TLS_AUTHORITIES_FILE", file("authority.pem"),
                "DISTRIC_TLS_COORDINATORS", "node",
                "DISTRIC_TLS_WORKERS", "worker"));
  }

  Coordinators coordinator() {
    return coordinator;
  }

  /**
   * Returns the variables with which a worker connects.
   *
   * @param trusting whether it trusts the authority that has signed the certificate of the node
   */
  Map<String, String> variables(String key, boolean trusting) {
    return Map.of(
        "DISTRIC_COORDINATORS", FreePorts.address(coordinator.grpcPorts().getFirst()),
        "DISTRIC_KEY", key,
        "DISTRIC_AUTHORITIES", file(trusting ? "authority.pem" : "stranger.pem"),
        "DISTRIC_TLS_CERTIFICATE_FILE", file("worker.pem"),
        "DISTRIC_TLS_KEY_FILE", file("worker.key"));
  }

  /** Returns the variables of a worker whose certificate has expired. */
  Map<String, String> expiredVariables(String key) {
    Map<String, String> variables = new HashMap<>(variables(key, true));
    variables.put("DISTRIC_TLS_CERTIFICATE_FILE", file("expired.pem"));
    variables.put("DISTRIC_TLS_KEY_FILE", file("expired.key"));
    return variables;
  }

  private String file(String name) {
    return dir.resolve(name).toString();
  }

  private void create(String name, String... options) throws IOException, GeneralSecurityException {
    List<String> command = new ArrayList<>(List.of(ChildProcess.jdkTool("keytool")));
    command.addAll(List.of("-J-XX:TieredStopAtLevel=1", "-genkeypair", "-keyalg", "EC"));
    command.addAll(List.of("-groupname", "secp256r1", "-alias", name, "-dname", "CN=" + name));
    command.addAll(List.of("-keystore", file("keys.p12"), "-storepass", PASSWORD));
    command.addAll(List.of(options));
    try (ChildProcess keytool = new ChildProcess(command, Map.of(), dir.resolve("keytool.log"))) {
      Expect.that(keytool.awaitExit() == 0, "a certificate from keytool", keytool.output());
    }
    KeyStore keys = KeyStore.getInstance(dir.resolve("keys.p12").toFile(), PASSWORD.toCharArray());
    write(name + ".pem", "CERTIFICATE", keys.getCertificate(name).getEncoded());
    write(name + ".key", "PRIVATE KEY", keys.getKey(name, PASSWORD.toCharArray()).getEncoded());
  }

  private void write(String name, String type, byte[] content) throws IOException {
    String base64 = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(content);
    Files.writeString(
        dir.resolve(name),
        "-----BEGIN %s-----\n%s\n-----END %s-----\n".formatted(type, base64, type));
  }

  @Override
  public void close() {
    coordinator.close();
  }
}
