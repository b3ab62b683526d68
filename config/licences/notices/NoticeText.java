package notices;

import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;

/** Lists the libraries of one package, and then their texts. Confined to one thread. */
final class NoticeText {

  private static final String HEAD =
      """
      Third-party notices of DistriC

      This package contains the libraries below, each under its own licence. Their source code is
      available under these licences at the given addresses. The numbered texts follow the list.
      """;

  private final StringBuilder entries = new StringBuilder();

  /** By their content without white space, since many jars have the same text. */
  private final Map<String, Text> texts = new LinkedHashMap<>();

  private record Text(int number, String title, String content) {}

  private NoticeText() {}

  static String of(LibraryTable table, List<Jar> jars) throws IOException {
    NoticeText notices = new NoticeText();
    for (Library library : table.libraries()) {
      notices.add(library, table, jars);
    }
    return HEAD
        + notices.entries
        + notices.texts.values().stream()
            .map(it -> "\n== Text " + it.number() + ": " + it.title() + "\n\n" + it.content())
            .collect(joining());
  }

  private void add(Library library, LibraryTable table, List<Jar> jars) throws IOException {
    List<Jar> own = jars.stream().filter(jar -> jar.isIn(library.jars())).toList();
    List<Jar> hosts = jars.stream().filter(jar -> jar.isIn(library.inside())).toList();
    if (own.isEmpty() && hosts.isEmpty()) {
      return;
    }
    List<String> lines = new ArrayList<>(library.copyrights());
    lines.add("Source: " + library.source());
    SortedSet<Integer> numbers = new TreeSet<>();
    numbers.add(number(library.licence(), Files.readString(table.licenceFile(library))));
    for (String file : library.files()) {
      numbers.add(number(file, Files.readString(table.texts().resolve(file))));
    }
    for (Jar jar : own) {
      lines.add("Jar: " + jar.id() + ":" + jar.version());
      table.embedded(jar).forEach(it -> lines.add("  Embeds: " + it));
      jar.legalFiles().forEach((name, text) -> numbers.add(number(name + " of " + jar.id(), text)));
    }
    hosts.forEach(jar -> lines.add("Inside: " + jar.id() + ":" + jar.version()));
    lines.add("Texts: " + numbers.stream().map(String::valueOf).collect(joining(", ")));
    entries.append("\n== " + library.name() + " (" + library.licence() + ")\n\n");
    lines.forEach(line -> entries.append(line).append('\n'));
  }

  private int number(String title, String content) {
    String lines = content.stripTrailing().lines().collect(joining("\n", "", "\n"));
    Text next = new Text(texts.size() + 1, title, lines);
    return texts.computeIfAbsent(content.replaceAll("\\s+", ""), _ -> next).number();
  }
}
