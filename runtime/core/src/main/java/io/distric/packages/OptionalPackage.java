package io.distric.packages;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * An optional package, as the configuration names it.
 *
 * @param name such as {@code postgresql}
 * @param folder has the jars of the package; empty: the class path
 * @param key the setting that names the folder
 */
public record OptionalPackage(String name, String folder, String key) {

  /** All namespaces share the classes and the native code of a package. */
  private static final Map<Content, ClassLoader> LOADERS = new ConcurrentHashMap<>();

  /**
   * Returns the class loader of the package. It stays open, because packages load classes while
   * they run.
   *
   * @throws IOException if the folder cannot be read; the message is for the operator
   */
  public ClassLoader loader() throws IOException {
    ClassLoader node = OptionalPackage.class.getClassLoader();
    if (folder.isEmpty()) {
      return node;
    }
    List<URL> jars = new ArrayList<>();
    try (DirectoryStream<Path> files = Files.newDirectoryStream(Path.of(folder), "*.jar")) {
      for (Path jar : files) {
        jars.add(jar.toUri().toURL());
      }
    } catch (IOException unreadable) {
      throw new IOException("cannot read the folder " + key + ": " + unreadable, unreadable);
    }
    return LOADERS.computeIfAbsent(
        new Content(name, jars.stream().map(URL::toString).sorted().toList()),
        _ -> new URLClassLoader(PackageFaults.watch(this), jars.toArray(URL[]::new), node));
  }

  /** Returns the error for a package that cannot be opened because of its classes. */
  public IOException broken(Throwable error) {
    return new IOException(PackageFault.of(this, error).toString(), error);
  }

  private record Content(String name, List<String> jars) {}
}
