package io.distric.verticle.cli.author;

import io.distric.verticle.cli.session.CliException;
import io.distric.verticle.node.ProductVersion;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the parts of the installed DistriC that a new project needs. DistriC is a checkout of the
 * sources, a package with {@code bin} and {@code lib}, or a plain jar.
 *
 * @param classes absolute path of the jar, or of the folder with the classes
 */
record Installation(Path classes) {

  /** The folder of a checkout to which {@code scripts/libraries} writes. */
  private static final String BUILT = "target/libraries";

  /** Returns the installation that this process runs. */
  static Installation running() throws IOException {
    try {
      return new Installation(
          Path.of(Installation.class.getProtectionDomain().getCodeSource().getLocation().toURI())
              .toRealPath());
    } catch (URISyntaxException e) {
      throw new IOException("cannot find the jar of DistriC", e);
    }
  }

  /** Returns the wheel, the tarball, the source folder or the Maven repository of a library. */
  Path library(ProjectLanguage language) throws IOException, CliException {
    Optional<Path> checkout = checkout();
    if (checkout.isPresent()) {
      String folder = language.usesMaven() ? BUILT : "runtime/clients";
      return checkout.get().resolve(folder).resolve(language.libraryFolder());
    }
    Path folder =
        Stream.of(near("libraries"), near("../libraries"))
            .map(libraries -> libraries.resolve(language.libraryFolder()))
            .filter(Files::isDirectory)
            .findFirst()
            .orElseThrow(() -> missing(language));
    if (language.usesMaven()) {
      return folder;
    }
    // The folder can also have the files of earlier releases.
    Path file = folder.resolve(fileName(language));
    if (!Files.exists(file)) {
      throw missing(language);
    }
    return file;
  }

  /** Returns the name of the wheel or tarball of this version. */
  static String fileName(ProjectLanguage language) {
    String name = "distric-" + ProductVersion.text();
    return language == ProjectLanguage.PYTHON
        ? name.replace("-SNAPSHOT", ".dev0") + "-py3-none-any.whl"
        : name + ".tgz";
  }

  private CliException missing(ProjectLanguage language) {
    return CliException.usage(
        ("--lang %s needs the library in %s; no file was written. Unpack"
                + " distric-VERSION-libraries.tar.gz of this release beside the jar")
            .formatted(language.word(), near("libraries").resolve(language.libraryFolder())));
  }

  /** Returns the command that builds the Maven repository of a checkout, if it is incomplete. */
  Optional<List<String>> javaBuild() {
    String artifact = "java/io/distric/distric-vertx/" + ProductVersion.text();
    return checkout()
        .filter(root -> !Files.exists(root.resolve(BUILT).resolve(artifact)))
        .map(
            root ->
                List.of(
                    root.resolve("scripts/libraries").toString(),
                    root.resolve(BUILT).toString(),
                    "java"));
  }

  /** Returns the folder with the program {@code distric}. A plain jar has none. */
  Optional<Path> programFolder() {
    return checkout()
        .or(() -> Optional.of(near("../bin")).filter(it -> Files.exists(it.resolve("distric"))));
  }

  /** Returns the file of a page of the manual. A plain jar has none. */
  Optional<Path> page(String path) {
    return Optional.of(checkout().orElseGet(() -> near("..")).resolve(path))
        .filter(Files::isRegularFile);
  }

  private Optional<Path> checkout() {
    for (Path folder = classes; folder != null; folder = folder.getParent()) {
      // A package that was built in a checkout is not below these folders, and has its own
      // libraries.
      if (folder.endsWith("verticles/target") && Files.exists(folder.resolveSibling("pom.xml"))) {
        return Optional.of(folder.resolve("../..").normalize());
      }
      if (folder.endsWith("verticles/cli/target")) {
        return Optional.of(folder.resolve("../../..").normalize());
      }
    }
    return Optional.empty();
  }

  private Path near(String path) {
    return classes.resolveSibling(path).normalize();
  }
}
