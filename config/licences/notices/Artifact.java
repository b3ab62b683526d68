package notices;

import java.io.IOException;
import java.io.InputStream;
import java.util.Properties;

/** A version of a library, as scanners for vulnerabilities know it. */
record Artifact(String group, String name, String version) {

  /** Reads {@code GROUP:NAME:VERSION}. */
  static Artifact parse(String text) {
    String[] parts = text.split(":", -1);
    if (parts.length != 3) {
      throw new IllegalArgumentException("'" + text + "' must have the form GROUP:NAME:VERSION");
    }
    return new Artifact(parts[0], parts[1], parts[2]);
  }

  /** Reads a file {@code pom.properties}. */
  static Artifact read(InputStream file) throws IOException {
    Properties lines = new Properties();
    lines.load(file);
    return new Artifact(
        lines.getProperty("groupId", ""),
        lines.getProperty("artifactId", ""),
        lines.getProperty("version", ""));
  }

  String id() {
    return group + ":" + name;
  }

  String properties() {
    return "artifactId=" + name + "\ngroupId=" + group + "\nversion=" + version + "\n";
  }

  @Override
  public String toString() {
    return id() + ":" + version;
  }
}
