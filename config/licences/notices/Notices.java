package notices;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Writes {@code LICENSE} and {@code THIRD-PARTY-NOTICES.txt} into folders. The jar also gets {@link
 * ScannerFiles}.
 *
 * <pre>
 * java Notices.java TOP CLASS_PATH jar FOLDER           for all libraries, and those of the console
 * java Notices.java TOP CLASS_PATH packages FOLDER...   for the libraries in each folder
 * </pre>
 *
 * @param top the root of the sources
 * @param classPath has the libraries at their places in the local repository of Maven
 */
record Notices(Path top, List<Path> classPath) {

  static final String FILE = "THIRD-PARTY-NOTICES.txt";

  private static final String OF_CONSOLE = "verticles/server/src/main/resources/META-INF/" + FILE;

  public static void main(String[] arguments) throws IOException {
    List<Path> paths = Stream.of(arguments[1].split(File.pathSeparator, -1)).map(Path::of).toList();
    Notices notices = new Notices(Path.of(arguments[0]), paths);
    List<String> problems = new ArrayList<>();
    for (int i = 3; i < arguments.length; i++) {
      Path folder = Path.of(arguments[i]);
      problems.addAll(
          arguments[2].equals("jar")
              ? notices.writeForJar(folder)
              : notices.writeForPackage(folder));
    }
    if (!problems.isEmpty()) {
      problems.forEach(problem -> System.err.println("[ERROR] licence notices: " + problem));
      System.err.println("[ERROR] read the licences, and correct config/licences/libraries.xml");
      System.exit(1);
    }
  }

  /** Returns the problems. If there are any, it writes nothing. */
  List<String> writeForJar(Path folder) throws IOException {
    String console = Files.readString(top.resolve(OF_CONSOLE)).replace("\r\n", "\n");
    List<Jar> jars = read(classPath.stream().filter(Notices::isLibrary).toList());
    List<String> problems = write(folder, jars, "\n" + console);
    if (problems.isEmpty()) {
      ScannerFiles.write(folder, table(), jars);
    }
    return problems;
  }

  /** Returns the problems. If there are any, it writes nothing. */
  List<String> writeForPackage(Path folder) throws IOException {
    List<Path> originals = new ArrayList<>();
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path copy : files.filter(Notices::isLibrary).toList()) {
        List<Path> found =
            classPath.stream().filter(it -> it.endsWith(copy.getFileName())).toList();
        if (found.isEmpty()) {
          return List.of("'" + copy + "' is no dependency, so its licence is unknown");
        }
        originals.addAll(found);
      }
    }
    return write(folder, read(originals), "");
  }

  private LibraryTable table() throws IOException {
    return LibraryTable.read(top.resolve("config/licences"));
  }

  private static List<Jar> read(List<Path> files) throws IOException {
    List<Jar> jars = new ArrayList<>();
    for (Path file : files) {
      jars.add(Jar.read(file));
    }
    jars.sort(Comparator.comparing(Jar::id));
    // A library can have a jar for each processor.
    return jars.stream().distinct().toList();
  }

  private List<String> write(Path folder, List<Jar> jars, String appendix) throws IOException {
    LibraryTable table = table();
    List<String> problems = new ArrayList<>(table.problems());
    jars.forEach(jar -> problems.addAll(table.problems(jar)));
    if (problems.isEmpty()) {
      Files.createDirectories(folder);
      Files.writeString(folder.resolve(FILE), NoticeText.of(table, jars) + appendix);
      Files.write(folder.resolve("LICENSE"), Files.readAllBytes(top.resolve("LICENSE")));
    }
    return problems;
  }

  private static boolean isLibrary(Path file) {
    String name = String.valueOf(file.getFileName());
    return name.endsWith(".jar") && !name.startsWith("distric-");
  }
}
