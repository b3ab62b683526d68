package io.distric.verticle.cli.author;

import io.distric.verticle.cli.session.CliException;
import io.distric.verticle.node.ProductVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The library of this release for a language. A project has its own copy, so that it builds on each
 * machine without a registry.
 *
 * @param source the folder with the wheel, the npm tarball or the Maven repository
 * @param files the paths in that folder that belong to this release
 */
record ProjectLibrary(ProjectLanguage language, Path source, List<Path> files) {

  /** The folder of the copy in a project. */
  static final String FOLDER = "distric-library";

  /** Finds the library in a folder that {@code scripts/libraries} has written. */
  static ProjectLibrary find(ProjectLanguage language, Path libraries)
      throws IOException, CliException {
    Path source = libraries.resolve(language.libraryFolder());
    String version = ProductVersion.text();
    String spelled =
        language == ProjectLanguage.PYTHON ? version.replace("-SNAPSHOT", ".dev0") : version;
    List<Path> files = list(source, pattern(language, spelled));
    if (files.isEmpty()) {
      throw CliException.usage(
          ("--lang %s needs the library of version %s in %s; no file was written. Unpack"
                  + " distric-%2$s-libraries.tar.gz, and name its folder with --libraries")
              .formatted(language, version, source));
    }
    return new ProjectLibrary(language, source, files);
  }

  /** Copies the library into a project, and removes that of any other release. */
  Path copyTo(Path project) throws IOException {
    Path target = project.resolve(FOLDER);
    for (Path old : list(target, pattern(language, "[0-9]*"))) {
      Files.delete(target.resolve(old));
    }
    for (Path file : files) {
      Path copy = target.resolve(file);
      Files.createDirectories(Objects.requireNonNull(copy.getParent()));
      // A copy would be as read-only as an installed file.
      Files.write(copy, Files.readAllBytes(source.resolve(file)));
    }
    return target;
  }

  /** Returns the step that makes a project use a new copy. */
  String nextStep() {
    if (language.usesMaven()) {
      return "in pom.xml, set the version of io.distric to " + ProductVersion.text();
    }
    // Without the option, pip keeps a snapshot of the same version.
    String install =
        language == ProjectLanguage.PYTHON ? "pip install --force-reinstall" : "npm install";
    return "%s ./%s/%s".formatted(install, FOLDER, files.getFirst());
  }

  private static String pattern(ProjectLanguage language, String version) {
    if (language.usesMaven()) {
      return "io/distric/distric-{parent,grpc-api,client,worker,vertx}/" + version + "/distric-*";
    }
    return "distric-" + version + (language == ProjectLanguage.PYTHON ? "-py3-*.whl" : ".tgz");
  }

  private static List<Path> list(Path folder, String glob) throws IOException {
    if (!Files.isDirectory(folder)) {
      return List.of();
    }
    Path real = folder.toRealPath();
    PathMatcher wanted = real.getFileSystem().getPathMatcher("glob:" + glob);
    try (Stream<Path> all = Files.walk(real)) {
      return all.map(real::relativize).filter(wanted::matches).toList();
    }
  }
}
