package notices;

import java.util.List;

/** An entry of {@code libraries.xml}, which describes the components. */
record Library(
    String name,
    String licence,
    String source,
    List<String> jars,
    List<String> inside,
    List<String> copyrights,
    List<String> files) {

  static Library of(Xml entry) {
    return new Library(
        entry.attribute("name"),
        entry.attribute("licence"),
        entry.attribute("source"),
        entry.texts("jars"),
        entry.texts("inside"),
        entry.texts("copyright"),
        entry.texts("file"));
  }
}
