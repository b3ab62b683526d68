package io.distric.verticle.cli.node;

import io.distric.verticle.cli.session.CliException;
import io.distric.verticle.cli.session.JavaCommand;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The option {@code --class-path} of {@code distric run}.
 *
 * <p>The class path of a JVM cannot grow. So a new class loader gets the classes of both DistriC
 * and the application, and the command starts again in it. With a loader for the application alone,
 * Logback and Netty would not find the files and libraries that the application adds to them.
 */
final class ApplicationClassPath {

  /**
   * Libraries of which distric.jar has only parts. These do not fit the other parts of another
   * version or of a signed jar, so the jars of the application come first.
   */
  private static final Pattern PARTIAL = Pattern.compile("(opentelemetry|bcprov)-.*\\.jar");

  /**
   * Hazelcast would start the services of both its copies, so that of the application is left out.
   */
  private static final Pattern HAZELCAST = Pattern.compile("hazelcast(-[0-9.]+)?\\.jar");

  private ApplicationClassPath() {}

  /**
   * Returns the jars and folders of a class path, with the jars of {@code dir/*} sorted by name.
   */
  static List<Path> expand(String classPath) throws CliException, IOException {
    List<Path> entries = new ArrayList<>();
    for (String entry : classPath.split(File.pathSeparator, -1)) {
      if (entry.equals("*") || entry.endsWith("/*") || entry.endsWith(File.separator + "*")) {
        entries.addAll(jars(existing(entry.substring(0, entry.length() - 1))));
      } else if (!entry.isEmpty()) {
        entries.add(existing(entry));
      }
    }
    return entries;
  }

  private static Path existing(String entry) throws CliException {
    Path path = Path.of(entry).toAbsolutePath();
    if (!Files.exists(path)) {
      throw CliException.usage(
          "--class-path names '%s', which does not exist; build the application, and write jars and folders as in 'target/classes%slib/*'"
              .formatted(path, File.pathSeparator));
    }
    return path;
  }

  private static List<Path> jars(Path folder) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files
          .filter(file -> file.toString().toLowerCase(Locale.ROOT).endsWith(".jar"))
          .sorted()
          .toList();
    }
  }

  /** Returns the whole class path. For most libraries, the versions of DistriC take precedence. */
  static List<Path> join(List<Path> distric, List<Path> application) {
    Stream<Path> first = application.stream().filter(it -> isNamed(it, PARTIAL));
    Stream<Path> last = application.stream().filter(it -> !isNamed(it, HAZELCAST));
    return Stream.of(first, distric.stream(), last).flatMap(it -> it).distinct().toList();
  }

  private static boolean isNamed(Path file, Pattern name) {
    return name.matcher(String.valueOf(file.getFileName())).matches();
  }

  /** Runs a command of DistriC with the classes of an application. The command ends the process. */
  static void run(List<Path> application, List<String> arguments)
      throws IOException, ReflectiveOperationException {
    String[] own = System.getProperty("java.class.path").split(File.pathSeparator, -1);
    List<Path> entries = join(Stream.of(own).map(Path::of).toList(), application);
    URL[] urls = new URL[entries.size()];
    for (int i = 0; i < urls.length; i++) {
      urls[i] = entries.get(i).toUri().toURL();
    }
    // It stays open, because shutdown hooks load classes.
    ClassLoader loader = new URLClassLoader(urls, ClassLoader.getPlatformClassLoader());
    Thread.currentThread().setContextClassLoader(loader);
    loader
        .loadClass(JavaCommand.MAIN)
        .getMethod("main", String[].class)
        .invoke(null, (Object) arguments.toArray(String[]::new));
  }
}
