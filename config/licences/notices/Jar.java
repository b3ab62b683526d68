package notices;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * A jar in the local repository of Maven.
 *
 * @param id {@code GROUP:ARTIFACT}
 * @param licences the names in its POM, or in the nearest parent that has any
 * @param legalFiles the texts of its licence and notice files, by their paths
 * @param embeds whether it has native or relocated code, whose licence the POM does not give
 * @param described the libraries that have a {@code pom.properties} in it, often also itself
 */
record Jar(
    String id,
    String version,
    List<String> licences,
    SortedMap<String, String> legalFiles,
    boolean embeds,
    List<Artifact> described) {

  private static final Pattern LEGAL =
      Pattern.compile("(?i)licen[cs]e|notice|copying|copyright|^about\\.html");
  private static final Pattern EMBEDDED =
      Pattern.compile("/(shaded?|thirdparty|repackaged)/|\\.(so|dll|dylib|jnilib)$");

  static Jar read(Path file) throws IOException {
    SortedMap<String, String> legalFiles = new TreeMap<>();
    boolean embeds = false;
    List<Artifact> described = new ArrayList<>();
    try (ZipFile zip = new ZipFile(file.toFile())) {
      for (ZipEntry entry : Collections.list(zip.entries())) {
        String name = entry.getName();
        embeds = embeds || EMBEDDED.matcher(name).find();
        if (name.endsWith("/pom.properties")) {
          described.add(Artifact.read(zip.getInputStream(entry)));
        }
        if (!entry.isDirectory() && !name.endsWith(".class") && LEGAL.matcher(name).find()) {
          legalFiles.put(name, decode(zip.getInputStream(entry).readAllBytes()));
        }
      }
    }
    String version = file.getName(file.getNameCount() - 2).toString();
    String artifact = file.getName(file.getNameCount() - 3).toString();
    Xml pom = Xml.read(file.resolveSibling(artifact + "-" + version + ".pom"));
    String group = pom.text(pom.all("groupId").isEmpty() ? "parent/groupId" : "groupId");
    Path repository = file.resolveSibling("../".repeat(group.split("\\.", -1).length + 2));
    List<String> licences = licences(pom, repository.normalize());
    return new Jar(group + ":" + artifact, version, licences, legalFiles, embeds, described);
  }

  private static String decode(byte[] bytes) {
    String text = new String(bytes, UTF_8);
    return text.contains("\uFFFD") ? new String(bytes, ISO_8859_1) : text;
  }

  private static List<String> licences(Xml pom, Path repository) throws IOException {
    List<String> names = pom.texts("licenses/license/name");
    if (!names.isEmpty() || pom.all("parent").isEmpty()) {
      return names;
    }
    String group = pom.text("parent/groupId").replace('.', '/');
    String artifact = pom.text("parent/artifactId");
    String version = pom.text("parent/version");
    Path parent = repository.resolve(group, artifact, version, artifact + "-" + version + ".pom");
    return licences(Xml.read(parent), repository);
  }

  /** Whether one of the patterns {@code GROUP} or {@code GROUP:ARTIFACT} names this jar. */
  boolean isIn(List<String> patterns) {
    return patterns.stream().anyMatch(it -> id.equals(it) || id.startsWith(it + ":"));
  }
}
