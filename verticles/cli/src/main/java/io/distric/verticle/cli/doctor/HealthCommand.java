package io.distric.verticle.cli.doctor;

import io.distric.api.ProblemCode;
import io.distric.config.UnreadableFile;
import io.distric.verticle.cli.session.CliCommand;
import io.distric.verticle.cli.session.CliException;
import io.distric.verticle.cli.session.ExitCode;
import io.distric.verticle.cli.session.Session;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code distric health}. */
@Command(
    description = {
      "Checks the node on this machine, for the health check of a container. It needs no key.",
      "Exits with 0 if the node has started and is live, otherwise with 1."
    },
    sortOptions = false)
public final class HealthCommand implements CliCommand {

  private static final int TIMEOUT_MILLIS = 5000;

  @Option(
      names = "--data",
      paramLabel = "DIR",
      defaultValue = "${env:DISTRIC_NODE_DATA:-data}",
      description = "Data folder of the node; default: DISTRIC_NODE_DATA, or data.")
  private Path data = Path.of("data");

  @Option(names = "--ready", description = "Ask /health/ready instead of /health/live.")
  private boolean ready;

  @Option(
      names = "--optional",
      description = "Also succeed if the data folder has no started node.")
  private boolean optional;

  @Override
  public int run(Session session) throws CliException, IOException, GeneralSecurityException {
    session.terminal().print(check());
    return ExitCode.OK;
  }

  private String check() throws CliException, IOException, GeneralSecurityException {
    // A coordinator starts only with its peers, and Docker Swarm resolves only healthy containers.
    if (optional && Files.notExists(data.resolve("node.json"))) {
      return "not checked: the data folder " + data + " has no started node";
    }
    JsonObject node = nodeFile();
    JsonObject listen = node.getJsonObject("listen", new JsonObject());
    String scheme = listen.containsKey("https") ? "https" : "http";
    // The port for operators also answers while clients fill the other one.
    String address = listen.getString("admin", listen.getString(scheme));
    if (address == null) {
      if (ProcessHandle.of(node.getLong("pid", -1L)).isEmpty()) {
        throw unhealthy("the worker with the data folder " + data + " has ended; start it again");
      }
      return "running; set http.port of the worker for a full check";
    }
    String state = ready ? "ready" : "live";
    String local = address.replaceFirst("^0\\.0\\.0\\.0:", "127.0.0.1:").replace("[::]", "[::1]");
    ask(URI.create(scheme + "://" + local + "/health/" + state));
    return state;
  }

  private JsonObject nodeFile() throws CliException, IOException {
    Path file = data.resolve("node.json");
    try {
      return new JsonObject(Files.readString(file));
    } catch (NoSuchFileException | DecodeException e) {
      if (Files.exists(data.resolve("lock"))) {
        throw unhealthy(
            "the node with the data folder %s has stopped, or is still starting; read its log"
                .formatted(data));
      }
      throw unhealthy(
          "the node has not started: %s is missing or invalid; read its log, or correct --data"
              .formatted(file));
    } catch (AccessDeniedException e) {
      Path visible = Files.exists(file) ? file : data;
      String owner = Files.exists(visible) ? ", the user " + Files.getOwner(visible).getName() : "";
      throw unhealthy(
          "the user %s may not read %s; run this command as its owner%s"
              .formatted(UnreadableFile.user(), file, owner));
    }
  }

  private static void ask(URI url) throws CliException, IOException, GeneralSecurityException {
    HttpURLConnection call = (HttpURLConnection) url.toURL().openConnection(Proxy.NO_PROXY);
    call.setConnectTimeout(TIMEOUT_MILLIS);
    call.setReadTimeout(TIMEOUT_MILLIS);
    call.setInstanceFollowRedirects(false);
    if (call instanceof HttpsURLConnection secure) {
      // Certificates rarely name the local address. The request has no key and no data.
      SSLContext tls = SSLContext.getInstance("TLS");
      tls.init(null, new TrustManager[] {new AnyServer()}, null);
      secure.setSSLSocketFactory(tls.getSocketFactory());
      secure.setHostnameVerifier((_, _) -> true);
    }
    try {
      int status = call.getResponseCode();
      if (status != HttpURLConnection.HTTP_OK) {
        throw unhealthy("%s has the status %d; run 'distric doctor'".formatted(url, status));
      }
    } catch (IOException e) {
      throw unhealthy(
          "%s does not respond: %s; read the log of the node".formatted(url, e.getMessage()));
    } finally {
      call.disconnect();
    }
  }

  private static CliException unhealthy(String why) {
    return CliException.of(ProblemCode.UNREACHABLE, why, ExitCode.FAILED);
  }

  /** Accepts the certificate of each server. */
  private static final class AnyServer implements X509TrustManager {
    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) {}

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type)
        throws CertificateException {
      throw new CertificateException("a health check accepts no connections");
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
      return new X509Certificate[0];
    }
  }
}
