package io.distric.storage.postgresql;

import io.distric.config.HistoryConfig;
import io.distric.config.UnreadableFile;
import io.vertx.core.net.ClientSSLOptions;
import io.vertx.core.net.PemTrustOptions;
import io.vertx.pgclient.PgConnectOptions;
import io.vertx.pgclient.SslMode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Converts the section {@code history} to the address of a database server. */
final class DatabaseAddress {

  private static final int CACHED_STATEMENTS = 64;

  /** Parameters of a URL that have the same effect as in other PostgreSQL clients. */
  private static final Set<String> KNOWN =
      Set.of(
          "host",
          "hostaddr",
          "port",
          "user",
          "password",
          "dbname",
          "sslmode",
          "search_path",
          "options");

  /** Options of other PostgreSQL clients. The server would refuse them as settings. */
  private static final Pattern OF_OTHER_CLIENTS =
      Pattern.compile(
          "ssl.*|gss.*|krb.*|keepalives.*|require.*|channel_binding|connect_timeout|passfile|service"
              + "|target_session_attrs|tcp_user_timeout|load_balance_hosts|.*application_name");

  private DatabaseAddress() {}

  /**
   * Returns the address.
   *
   * @param warnings receives a warning for each part of the configuration that may have no effect
   * @throws IOException if the configuration is wrong; the message is for the operator
   */
  static PgConnectOptions of(HistoryConfig config, Consumer<String> warnings) throws IOException {
    PgConnectOptions address;
    try {
      address = PgConnectOptions.fromUri(config.url());
    } catch (IllegalArgumentException _) {
      // The URL may contain a password, so the error has neither the URL nor the cause.
      throw new IOException(
          "history.url must be the address of a database, such as"
              + " postgresql://distric@db.example.com:5432/distric");
    }
    if (!config.password().isEmpty()) {
      address.setPassword(config.password());
    }
    List<String> parameters = parameters(config.url());
    parameters.stream()
        .filter(name -> !KNOWN.contains(name))
        .map(DatabaseAddress::unknown)
        .forEach(warnings);
    address.getProperties().keySet().removeIf(OF_OTHER_CLIENTS.asMatchPredicate());
    // PgBouncer refuses this default of the client, and the history has no floating-point numbers.
    address.getProperties().remove("extra_float_digits");
    address
        .setCachePreparedStatements(true)
        .setPreparedStatementCacheMaxSize(CACHED_STATEMENTS)
        .addProperty("application_name", "distric");
    SslMode byDefault = config.verifiesByDefault() ? SslMode.VERIFY_FULL : SslMode.PREFER;
    SslMode mode = parameters.contains("sslmode") ? address.getSslMode() : byDefault;
    boolean hasAuthorities = !config.authoritiesFile().isEmpty();
    if (mode == SslMode.DISABLE) {
      if (hasAuthorities) {
        warnings.accept(
            "history.authoritiesFile has no effect, because history.url has sslmode=disable");
      }
      return address;
    }
    // The modes prefer and allow would go on without TLS if the certificate is wrong.
    address.setSslMode(hasAuthorities && mode != SslMode.VERIFY_FULL ? SslMode.VERIFY_CA : mode);
    return address.setSslOptions(tls(config, address.getSslMode()));
  }

  /** Returns the names of the parameters of a valid URL. */
  private static List<String> parameters(String url) {
    int start = url.indexOf('?');
    return start < 0
        ? List.of()
        : Stream.of(url.substring(start + 1).split("&", -1))
            .filter(parameter -> parameter.contains("="))
            .map(
                parameter ->
                    parameter.substring(0, parameter.indexOf('=')).toLowerCase(Locale.ROOT))
            .toList();
  }

  private static String unknown(String parameter) {
    String effect =
        OF_OTHER_CLIENTS.matcher(parameter).matches()
            ? "has no effect; remove it"
            : "is unknown, and is sent to the server as a setting; check its name";
    String instead = parameter.equals("sslrootcert") ? ", and set history.authoritiesFile" : "";
    return "the parameter '%s' of history.url %s%s".formatted(parameter, effect, instead);
  }

  private static ClientSSLOptions tls(HistoryConfig config, SslMode mode) throws IOException {
    ClientSSLOptions tls = new ClientSSLOptions();
    if (mode != SslMode.VERIFY_CA && mode != SslMode.VERIFY_FULL) {
      // As in other PostgreSQL clients, these modes encrypt, but do not check the certificate.
      return tls.setTrustAll(true).setHostnameVerificationAlgorithm("");
    }
    tls.setHostnameVerificationAlgorithm(mode == SslMode.VERIFY_FULL ? "HTTPS" : "");
    if (!Files.isReadable(Path.of(config.authoritiesFile()))
        || config.authoritiesFile().isEmpty()) {
      throw new IOException(
          "to check the certificate of the database server, history.authoritiesFile must be a readable file, not '%s'%s%s"
              .formatted(
                  config.authoritiesFile(),
                  UnreadableFile.ownershipSuffix(Path.of(config.authoritiesFile())),
                  config.verifiesByDefault()
                      ? ". To connect without this check, write sslmode=prefer into history.url"
                      : ""));
    }
    return tls.setTrustOptions(new PemTrustOptions().addCertPath(config.authoritiesFile()));
  }
}
