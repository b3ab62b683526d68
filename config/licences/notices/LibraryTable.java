package notices;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The libraries and licences that a package may contain.
 *
 * @param licenceIds the id for each name that POMs use
 * @param texts the folder with a text for each accepted licence
 */
record LibraryTable(
    List<Library> libraries,
    List<JarContent> contents,
    Map<String, String> licenceIds,
    Path texts) {

  static LibraryTable read(Path folder) throws IOException {
    Xml table = Xml.read(folder.resolve("libraries.xml"));
    Map<String, String> ids = new HashMap<>();
    for (Xml licence : table.all("licence")) {
      licence.texts("name").forEach(name -> ids.put(name, licence.attribute("id")));
    }
    List<Library> libraries = table.all("library").stream().map(Library::of).toList();
    List<JarContent> contents = table.all("content").stream().map(JarContent::of).toList();
    return new LibraryTable(libraries, contents, ids, folder.resolve("texts"));
  }

  Path licenceFile(Library library) {
    return texts.resolve(library.licence() + ".txt");
  }

  /** Returns the other libraries inside a jar whose versions are known. */
  List<Artifact> embedded(Jar jar) {
    List<Artifact> found = new ArrayList<>(jar.described());
    found.removeIf(it -> it.id().equals(jar.id()));
    for (JarContent content : contentsOf(jar)) {
      found.addAll(content.embeds());
      found.removeIf(it -> content.dropped().contains(it.id()));
    }
    return found.stream().distinct().sorted(Comparator.comparing(Artifact::toString)).toList();
  }

  private List<JarContent> contentsOf(Jar jar) {
    return contents.stream().filter(it -> it.jar().id().equals(jar.id())).toList();
  }

  /** Returns the reasons why a package must not contain the jar. */
  List<String> problems(Jar jar) {
    List<String> problems = new ArrayList<>();
    List<Library> owners = libraries.stream().filter(it -> jar.isIn(it.jars())).toList();
    if (owners.isEmpty()) {
      problems.add("has no <library>; its POM declares " + jar.licences());
    }
    List<String> ids = jar.licences().stream().map(it -> licenceIds.getOrDefault(it, it)).toList();
    for (Library owner : owners) {
      if (!ids.contains(owner.licence())) {
        problems.add("declares " + jar.licences() + " instead of " + owner.licence());
      }
      if (jar.legalFiles().isEmpty() && owner.copyrights().isEmpty() && needsCopyright(owner)) {
        problems.add("has no licence file, so its <library> needs a <copyright>");
      }
    }
    if (jar.embeds() && libraries.stream().noneMatch(it -> it.inside().contains(jar.id()))) {
      problems.add("has native or relocated code, but no <inside> names it");
    }
    if (contentsOf(jar).stream().anyMatch(it -> !it.jar().version().equals(jar.version()))) {
      problems.add("has the version " + jar.version() + ", which its <content> does not describe");
    }
    return problems.stream().map(it -> "'" + jar.id() + "' " + it).toList();
  }

  /** Returns the faults of the table itself. */
  List<String> problems() {
    return libraries.stream()
        .filter(it -> !Files.exists(licenceFile(it)))
        .map(it -> "'" + it.name() + "' has the unknown licence '" + it.licence() + "'")
        .toList();
  }

  private static boolean needsCopyright(Library library) {
    return library.licence().matches("MIT|ISC|BSD-.*");
  }
}
