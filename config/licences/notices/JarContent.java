package notices;

import java.util.List;

/**
 * An entry of {@code libraries.xml} that corrects the list of the libraries inside a jar.
 *
 * @param embeds the libraries that have no {@code pom.properties} there
 * @param dropped the ids of the libraries that our build leaves out
 */
record JarContent(Artifact jar, List<Artifact> embeds, List<String> dropped) {

  static JarContent of(Xml entry) {
    return new JarContent(
        Artifact.parse(entry.attribute("jar")),
        entry.texts("embeds").stream().map(Artifact::parse).toList(),
        entry.texts("dropped"));
  }
}
