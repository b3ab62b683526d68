package io.distric.sql;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/**
 * The databases that tasks can use, by name. The file {@code databases.properties} has lines such
 * as {@code shop.url=jdbc:postgresql://db.example.com/shop}. Thread-safe.
 */
final class Databases {

  private static final String CONNECTIONS = "10";

  /** Setting of the driver for PostgreSQL, which reads all rows before it returns the first. */
  private static final String BUFFER = "maxResultBuffer";

  /** The database sends bytes as hexadecimal digits, so that they are larger than in a result. */
  private static final long BUFFER_FACTOR = 2;

  /** Ends the settings, advisory locks, cursors and temporary tables of a session in PostgreSQL. */
  private static final String POSTGRES_RESET = "discard all";

  private static final String READ_ONLY = "readOnly";
  private static final Pattern READ_ONLY_IN_URL = Pattern.compile("(?i)[?&;]readOnly=([^&;]*)");

  private final Map<String, HikariConfig> settings = new TreeMap<>();
  private final Map<String, String> resets = new TreeMap<>();
  private final Map<String, HikariDataSource> pools = new ConcurrentHashMap<>();
  private final Path file;
  private final Duration connectMax;

  /**
   * Reads the file. Connects at the first use.
   *
   * @param connectMax maximum time to wait for a connection
   * @throws IOException if the file is missing or wrong; the message is for the operator
   */
  Databases(Path file, Duration connectMax) throws IOException {
    this.file = file;
    this.connectMax = connectMax;
    loadDrivers();
    for (Map.Entry<String, Properties> section : readSections().entrySet()) {
      settings.put(section.getKey(), poolSettings(section.getKey(), section.getValue()));
    }
  }

  /** Returns the settings of each database, without its name in their keys. */
  private Map<String, Properties> readSections() throws IOException {
    if (!Files.exists(file)) {
      throw new IOException(
          file
              + " does not exist; create it with lines such as NAME.url=jdbc:postgresql://HOST/DB");
    }
    Properties lines = new Properties();
    try (Reader in = Files.newBufferedReader(file)) {
      lines.load(in);
    }
    Map<String, Properties> sections = new TreeMap<>();
    for (String key : lines.stringPropertyNames()) {
      int dot = key.indexOf('.');
      if (dot <= 0) {
        throw new IOException(
            file + ": '" + key + "' must begin with the name of a database and a dot");
      }
      sections
          .computeIfAbsent(key.substring(0, dot), name -> new Properties())
          .setProperty(key.substring(dot + 1), lines.getProperty(key).strip());
    }
    return sections;
  }

  /**
   * Loads the classes of all drivers, which register themselves. The JVM itself does not search the
   * folder of this plugin.
   */
  private static void loadDrivers() {
    ServiceLoader.load(Driver.class, Databases.class.getClassLoader()).stream()
        .forEach(ServiceLoader.Provider::get);
  }

  private HikariConfig poolSettings(String name, Properties section) throws IOException {
    String url = take(section, "url", "");
    if (!url.startsWith("jdbc:")) {
      throw new IOException(
          "%s: %s.url must be a JDBC URL, such as jdbc:postgresql://HOST/DATABASE"
              .formatted(file, name));
    }
    requireDriver(name, url);
    HikariConfig pool = new HikariConfig();
    pool.setAutoCommit(false);
    pool.setPoolName("distric-" + name);
    pool.setJdbcUrl(url);
    // The pool sets this on each connection, whatever the driver was told.
    pool.setReadOnly(readsOnly(name, url, section));
    String connections = take(section, "connections", CONNECTIONS);
    if (!connections.matches("[1-9][0-9]{0,3}")) {
      throw new IOException(
          "%s: %s.connections must be a number from 1 to 9999, but is '%s'"
              .formatted(file, name, connections));
    }
    pool.setMaximumPoolSize(Integer.parseInt(connections));
    pool.setMinimumIdle(0);
    pool.setConnectionTimeout(connectMax.toMillis());
    // A node starts without its databases.
    pool.setInitializationFailTimeout(-1);
    String passwordFile = take(section, "passwordFile", "");
    if (!passwordFile.isEmpty()) {
      section.setProperty("password", Files.readString(Path.of(passwordFile)).strip());
    }
    if (section.containsKey("reset") || isPostgres(pool)) {
      resets.put(name, take(section, "reset", POSTGRES_RESET));
    }
    if (isPostgres(pool)) {
      // The driver sends the zone of the JVM with the login, and has no setting against this.
      pool.setConnectionInitSql("set time zone '%s'".formatted(zone(name, section)));
      // The pool then commits that statement.
      pool.setIsolateInternalQueries(true);
      // The driver then sends its settings with the login, so that a reset keeps them.
      section.putIfAbsent("assumeMinServerVersion", "9.1");
      // The server then converts texts to the type of the column, for example to a time.
      section.putIfAbsent("stringtype", "unspecified");
      // Otherwise the driver writes arrays and other values differently from the sixth run on.
      section.putIfAbsent("binaryTransfer", "false");
    }
    pool.setDataSourceProperties(section);
    return pool;
  }

  private String zone(String name, Properties section) throws IOException {
    String zone = take(section, "timeZone", "UTC");
    if (!ZoneId.getAvailableZoneIds().contains(zone)) {
      throw new IOException(
          "%s: %s.timeZone must be the name of a zone, such as Europe/Berlin, but is '%s'"
              .formatted(file, name, zone));
    }
    return zone;
  }

  /** Either the URL or a line of the file can forbid changes. */
  private boolean readsOnly(String name, String url, Properties section) throws IOException {
    List<String> values = new ArrayList<>();
    READ_ONLY_IN_URL.matcher(url).results().forEach(found -> values.add(found.group(1)));
    section.stringPropertyNames().stream()
        .filter(READ_ONLY::equalsIgnoreCase)
        .forEach(key -> values.add(section.getProperty(key)));
    for (String value : values) {
      if (!value.matches("(?i)true|false|1|0|on|off|yes|no")) {
        throw new IOException(
            "%s: readOnly of %s must be true or false, but is '%s'".formatted(file, name, value));
      }
    }
    return values.stream().anyMatch(value -> value.matches("(?i)true|1|on|yes"));
  }

  private void requireDriver(String name, String url) throws IOException {
    try {
      DriverManager.getDriver(url);
    } catch (SQLException e) {
      throw new IOException(
          "%s: no driver accepts %s.url; correct the URL, or copy its driver to sql/driver.jar"
              .formatted(file, name),
          e);
    }
  }

  private static boolean isPostgres(HikariConfig pool) {
    return pool.getJdbcUrl().startsWith("jdbc:postgresql:");
  }

  private static String take(Properties section, String key, String otherwise) {
    return section.remove(key) instanceof String value ? value : otherwise;
  }

  Set<String> names() {
    return settings.keySet();
  }

  boolean isPostgres(String name) {
    return isPostgres(Objects.requireNonNull(settings.get(name)));
  }

  /** Whether the operator has forbidden changes in one of the {@link #names}. */
  boolean isReadOnly(String name) {
    return Objects.requireNonNull(settings.get(name)).isReadOnly();
  }

  /**
   * Returns a free connection to one of the {@link #names}. It does not commit by itself.
   *
   * @param resultBytesMax maximum size of a result; equal in all calls
   */
  Connection connect(String name, int resultBytesMax) throws SQLException {
    return pools.computeIfAbsent(name, _ -> open(name, resultBytesMax)).getConnection();
  }

  private HikariDataSource open(String name, int resultBytesMax) {
    HikariConfig pool = Objects.requireNonNull(settings.get(name));
    if (isPostgres(pool)) {
      pool.getDataSourceProperties()
          .putIfAbsent(BUFFER, Long.toString(BUFFER_FACTOR * resultBytesMax));
    }
    return new HikariDataSource(pool);
  }

  /** Whether the driver has stopped to read rows, because they are too large for a result. */
  static boolean exceedsBuffer(SQLException failure) {
    for (Throwable each : failure) {
      if (each instanceof SQLException cause
          && String.valueOf(cause.getSQLState()).startsWith("08")
          && String.valueOf(cause.getMessage()).contains(BUFFER)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Removes the settings and locks that a task has left in its session. Any statement can leave
   * them, because it can call a function. The connection must have no open transaction.
   *
   * @return false if that fails, or if no statement for it is known
   */
  boolean reset(String name, Connection connection) {
    String reset = resets.get(name);
    if (reset == null || reset.isEmpty()) {
      return reset != null;
    }
    try (Statement statement = connection.createStatement()) {
      connection.setAutoCommit(true);
      statement.execute(reset);
      if (isPostgres(name)) {
        statement.execute(Objects.requireNonNull(settings.get(name)).getConnectionInitSql());
      }
      connection.setAutoCommit(false);
      return true;
    } catch (SQLException refused) {
      return false;
    }
  }

  /** Returns a connection to its pool, or closes it if other tasks must not use it. */
  void release(String name, Connection connection, boolean reusable) {
    HikariDataSource pool = Objects.requireNonNull(pools.get(name));
    if (!reusable) {
      pool.evictConnection(connection);
      return;
    }
    try {
      connection.close();
    } catch (SQLException broken) {
      pool.evictConnection(connection);
    }
  }

  String unknownMessage(String name) {
    return "there is no database '%s' in %s, which has: %s"
        .formatted(name, file, String.join(", ", names()));
  }
}
