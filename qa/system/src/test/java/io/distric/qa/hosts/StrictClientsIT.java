package io.distric.qa.hosts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks certificates with clients that refuse all deviations from RFC 5280. */
@Tag("all")
final class StrictClientsIT {

  /** Arguments: the authority, a certificate, its key, and its name. Both sides use it. */
  private static final String PYTHON =
      """
      import socket, ssl, sys, threading
      authority, certificate, key, name = sys.argv[1:]
      def context(protocol):
          made = ssl.SSLContext(protocol)
          made.verify_mode = ssl.CERT_REQUIRED
          made.verify_flags |= ssl.VERIFY_X509_STRICT  # the default since Python 3.13
          made.load_verify_locations(authority)
          made.load_cert_chain(certificate, key)
          return made
      near, far = socket.socketpair()
      def serve():
          context(ssl.PROTOCOL_TLS_SERVER).wrap_socket(far, server_side=True).sendall(b"python")
      threading.Thread(target=serve, daemon=True).start()
      print(context(ssl.PROTOCOL_TLS_CLIENT).wrap_socket(near, server_hostname=name).recv(6).decode())
      """;

  private static final String NODE =
      """
      const tls = require("node:tls"), fs = require("node:fs");
      const [ca, cert, key] = process.argv.slice(2, 5).map((file) => fs.readFileSync(file));
      const server = tls.createServer({ ca, cert, key, requestCert: true }, (it) => it.end("node\\n"));
      server.listen(0, "127.0.0.1", () => {
        const to = { host: "127.0.0.1", port: server.address().port, servername: process.argv[5] };
        tls.connect({ ca, cert, key, ...to }).on("close", () => server.close()).pipe(process.stdout);
      });
      """;

  @TempDir private Path dir;

  @Test
  void shouldAcceptTheCertificatesOfClusterInit() throws Exception {
    try (Shell shell = new Shell(dir)) {
      // when
      shell.run("distric cluster init --coordinators n1.example.com --workers w1.example.com");
      shell.run("distric cluster renew w1.example.com");

      // then
      for (String host : List.of("n1.example.com", "w1.example.com")) {
        String files = "cluster/" + host + "/node";
        assertAccepted(shell, "cluster/authorities.pem", files + ".pem", files + ".key", host);
      }
    }
  }

  @Test
  void shouldAcceptTheCertificatesOfTheManualAndRenewThemWithTheSameKeys() throws Exception {
    try (Shell shell = new Shell(dir)) {
      // given
      String page = Files.readString(Shell.TOP.resolve("docs/operate/tls.md"));
      Matcher recipe = Pattern.compile("(?s)```sh\n(.*?)```").matcher(page);
      assertTrue(recipe.find());
      shell.run(recipe.group(1));
      String kept = "sha256sum *.key http-key gossip-keys ca.crt";
      String keys = shell.run(kept);
      String certificate = shell.run("cat worker.crt");

      // when
      shell.run(recipe.group(1));

      // then
      assertEquals(keys, shell.run(kept));
      assertNotEquals(certificate, shell.run("cat worker.crt"));
      for (String role : List.of("coordinator", "worker")) {
        assertAccepted(
            shell, "ca.crt", role + ".crt", role + ".key", "a." + role + "s.example.com");
      }
    }
  }

  private void assertAccepted(
      Shell shell, String authority, String certificate, String key, String name)
      throws IOException, InterruptedException {
    Files.writeString(dir.resolve("handshake.py"), PYTHON);
    Files.writeString(dir.resolve("handshake.cjs"), NODE);
    String script =
        """
        for purpose in sslserver sslclient; do
          openssl verify -x509_strict -purpose $purpose -CAfile %1$s %2$s >/dev/null
        done
        python3 handshake.py %1$s %2$s %3$s %4$s
        node handshake.cjs %1$s %2$s %3$s %4$s
        """
            .formatted(authority, certificate, key, name);
    assertEquals("python\nnode\n", shell.run(script));
  }
}
