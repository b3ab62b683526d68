package io.distric.qa.mail;

import io.distric.qa.fixtures.FreePorts;
import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.TestCertificate;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A process of the mail server Mailpit on loopback. It demands a login, and relays nothing. */
final class Mailpit implements AutoCloseable {

  private final List<Integer> ports = FreePorts.find(2);
  private final String scheme;
  private final Process process;

  /** Starts a server that demands TLS for the scheme {@code smtps}, and else STARTTLS. */
  Mailpit(Path dir, String scheme, TestCertificate certificate) throws Exception {
    this.scheme = scheme;
    Path log = dir.resolve("mailpit.log");
    ProcessBuilder command =
        new ProcessBuilder(
            find(),
            "--smtp=127.0.0.1:" + ports.getFirst(),
            "--listen=127.0.0.1:" + ports.getLast(),
            "--database=" + dir.resolve("mails.db"),
            "--disable-version-check",
            "--smtp-disable-rdns",
            "--smtp-allowed-recipients=@example\\.test$",
            "--smtp-auth-file="
                + Files.writeString(dir.resolve("users"), "shop:" + MailNode.PASSWORD),
            "--smtp-tls-cert=" + certificate.certificate(),
            "--smtp-tls-key=" + certificate.key(),
            scheme.equals("smtps") ? "--smtp-require-tls" : "--smtp-require-starttls");
    // Variables could switch relaying on.
    command.environment().clear();
    process = command.redirectErrorStream(true).redirectOutput(log.toFile()).start();
    LocalCluster.await(
        "Mailpit listens or ends",
        () -> !process.isAlive() || (accepts(ports.getFirst()) && accepts(ports.getLast())));
    if (!process.isAlive()) {
      throw new IOException("Mailpit has ended: " + Files.readString(log));
    }
  }

  private static String find() throws IOException, InterruptedException {
    Process find =
        new ProcessBuilder("../../config/tools/find-mailpit")
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    String path = new String(find.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
    if (find.waitFor() != 0) {
      throw new IOException("there is no Mailpit");
    }
    return path;
  }

  private static boolean accepts(int port) throws IOException {
    try (Socket socket = new Socket(InetAddress.ofLiteral("127.0.0.1"), port)) {
      return socket.isConnected();
    }
  }

  String url(String host) {
    return scheme + "://" + host + ":" + ports.getFirst();
  }

  /** Returns a response of the API. */
  JsonObject get(String path) throws IOException {
    URI url = URI.create("http://127.0.0.1:" + ports.getLast() + "/api/v1/" + path);
    try (InputStream in = url.toURL().openStream()) {
      return new JsonObject(new String(in.readAllBytes(), StandardCharsets.UTF_8));
    }
  }

  @Override
  public void close() {
    var _ = process.destroyForcibly().onExit().join();
  }
}
