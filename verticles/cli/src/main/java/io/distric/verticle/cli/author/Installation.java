package io.distric.verticle.cli.author;

import io.distric.verticle.cli.session.CliException;
import io.distric.verticle.cli.session.Terminal;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the parts of the installed DistriC that a new project needs. DistriC is a checkout of the
 * sources, a package with {@code bin} and {@code lib}, or a plain jar.
 *
 * @param classes absolute path of the jar, or of the folder with the classes
 */
record Installation(Path classes) {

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

  /** Returns the folder with the libraries. A checkout first builds that of the language. */
  Path libraries(ProjectLanguage language, Terminal terminal) throws IOException, CliException {
    Optional<Path> checkout = checkout();
    if (checkout.isEmpty()) {
      return Stream.of(near("libraries"), near("../libraries"))
          .filter(it -> Files.isDirectory(it.resolve(language.libraryFolder())))
          .findFirst()
          .orElse(near("libraries"));
    }
    Path built = checkout.get().resolve("target/libraries");
    String script = checkout.get().resolve("scripts/libraries").toString();
    terminal.print("building the library; this can take a minute");
    Process build =
        new ProcessBuilder(script, built.toString(), language.libraryFolder())
            .redirectOutput(Redirect.DISCARD)
            .redirectError(Redirect.INHERIT)
            .start();
    if (build.onExit().join().exitValue() != 0) {
      throw CliException.usage(script + " has failed with the output above; no file was written");
    }
    return built;
  }

  /** Returns the folder with the program {@code distric}. A plain jar has none. */
  Optional<Path> programFolder() {
    return checkout()
        .or(() -> Optional.of(near("../bin")).filter(it -> Files.exists(it.resolve("distric"))));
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
