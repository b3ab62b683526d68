package io.distric.task.isolation;

import io.distric.task.HiddenFiles;
import io.distric.task.PluginFiles;
import io.distric.task.host.Sandbox;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Selects the files in the folder of the plugins that the process of a plugin can read. Only the
 * SQL package gets the settings of the databases, and the passwords and keys that they name.
 */
final class ReadableFiles {

  private static final String DATABASES = "databases.properties";

  /** Each release of the SQL package has this file. */
  private static final String SQL_PACKAGE = "io/distric/sql/SqlTask.class";

  /** A setting such as {@code passwordFile} or {@code sslkey}, also as a parameter of a URL. */
  private static final Pattern CREDENTIAL = Pattern.compile("(?i)(?:pass|key)[\\w.]*=([^&;]+)");

  private ReadableFiles() {}

  /** Returns the arguments for {@link Sandbox}. {@code plugin} is an absolute path. */
  static List<String> of(Path plugin, HiddenFiles ofNode) throws IOException {
    Path folder = plugin.resolveSibling(".").toRealPath();
    boolean hasOthers = Files.exists(folder.resolve(DATABASES)) && !isOnlySqlPackage(plugin);
    return (hasOthers ? ofNode.and(hidden(folder)) : ofNode).readableIn(folder);
  }

  /** Any jar can contain a file with the name of the class, so two such jars both get nothing. */
  private static boolean isOnlySqlPackage(Path plugin) throws IOException {
    List<Path> jars = PluginFiles.files(plugin.resolveSibling(""), ".jar");
    return jars.stream().filter(ReadableFiles::isSqlPackage).toList().equals(List.of(plugin));
  }

  private static boolean isSqlPackage(Path jar) {
    try {
      return PluginFiles.contains(jar, SQL_PACKAGE);
    } catch (IOException invalid) {
      return false;
    }
  }

  /** Returns the files with credentials. */
  private static List<Path> hidden(Path folder) throws IOException {
    List<Path> files = new ArrayList<>(PluginFiles.files(folder, ""));
    // Editors and operators leave copies such as databases.properties.bak.
    files.removeIf(file -> !String.valueOf(file.getFileName()).contains(DATABASES));
    for (String name : namedFiles(folder.resolve(DATABASES))) {
      // The SQL package runs in this folder if it is isolated, and otherwise in that of the node.
      files.add(folder.resolve(name));
      files.add(Path.of(name));
    }
    return files.stream().filter(Files::isRegularFile).toList();
  }

  private static List<String> namedFiles(Path settings) throws IOException {
    Properties lines = new Properties();
    try (Reader in = Files.newBufferedReader(settings)) {
      lines.load(in);
    } catch (IOException | IllegalArgumentException e) {
      throw new IOException(
          "cannot read %s, so the files to hide from the plugin are unknown: %s"
              .formatted(settings, e),
          e);
    }
    return lines.stringPropertyNames().stream()
        .flatMap(key -> CREDENTIAL.matcher(key + "=" + lines.getProperty(key)).results())
        .map(setting -> setting.group(1).strip())
        .flatMap(
            name -> Stream.of(name, name.replaceAll("(?i)%2f", "/").replaceFirst("^file:", "")))
        .filter(name -> name.indexOf(0) < 0)
        .toList();
  }
}
