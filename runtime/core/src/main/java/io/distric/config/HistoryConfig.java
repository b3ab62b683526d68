package io.distric.config;

import java.time.Duration;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * A database that keeps ended workflow instances for longer than the event journal. Section {@code
 * history}.
 *
 * @param store {@code postgresql} or {@code rocksdb}; empty: no database. Needs the package of the
 *     database, see {@code docs/operate/history.md}
 * @param packageDir folder with the jars of the package; empty: the package is on the class path
 * @param url address of the database server, such as {@code
 *     postgresql://distric@db.example.com:5432/distric}. Without {@code sslmode}, a server on
 *     another machine must have a certificate with its name
 * @param password password for the database server. Prefer {@code DISTRIC_HISTORY_PASSWORD_FILE},
 *     which names a file
 * @param authoritiesFile PEM file with the authorities that sign the certificate of the database
 *     server; if it is set, the node requires TLS and checks the certificate
 * @param retention time after the end of an instance at which it is deleted from the database
 * @param retentionBytes maximum size of all instances in the database, without indexes; those that
 *     ended first are deleted first
 */
public record HistoryConfig(
    @Default("") String store,
    @Default("") String packageDir,
    @Default("") String url,
    @Default("") String password,
    @Default("") String authoritiesFile,
    @Default("90d") Duration retention,
    @Default("100Gi") long retentionBytes) {

  private static final Pattern SSL_MODE = Pattern.compile("(?i)[?&]sslmode=");

  /** The host after the user, and the parameters that replace it. */
  private static final Pattern HOST =
      Pattern.compile("(?i)(?:://(?:[^?]*@)?|[?&]host(?:addr)?=)(\\[[^]]*]|[^:/?&]*)");

  public HistoryConfig {
    new Constraints()
        .positive("retention", retention)
        .positive("retentionBytes", retentionBytes)
        .verify();
  }

  /** Whether ended instances are copied to a database. */
  public boolean enabled() {
    return !store.isEmpty();
  }

  /** Whether {@code url} has no {@code sslmode}, and names a server on another machine. */
  public boolean verifiesByDefault() {
    return store.equals("postgresql")
        && !SSL_MODE.matcher(url).find()
        && HOST.matcher(url).results().anyMatch(HistoryConfig::isRemote);
  }

  /** Returns this section with the default for {@code sslmode} below engine level 13. */
  public HistoryConfig beforeUpgrade() {
    String mode = verifiesByDefault() ? (url.contains("?") ? "&" : "?") + "sslmode=prefer" : "";
    return new HistoryConfig(
        store, packageDir, url + mode, password, authoritiesFile, retention, retentionBytes);
  }

  private static boolean isRemote(MatchResult found) {
    String host = found.group(1);
    boolean isSocketFile = host.isEmpty() || host.matches("(?i)%2F.*");
    return !isSocketFile && !HostPort.isLoopback(host);
  }
}
