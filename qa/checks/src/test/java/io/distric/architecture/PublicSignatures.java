package io.distric.architecture;

import java.io.IOException;
import java.lang.classfile.AccessFlags;
import java.lang.classfile.AttributedElement;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.FieldModel;
import java.lang.classfile.MethodModel;
import java.lang.reflect.AccessFlag;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Lists the signatures that applications and plugins can compile against, one for each line. A line
 * begins with its type, and leaves out the prefixes {@code io/distric/} and {@code java/lang/}.
 *
 * <p>The test of the Java libraries runs this source file, so it can use only the JDK.
 */
final class PublicSignatures {

  /** Marks a method that the classes of users must implement. */
  static final String REQUIRES = " requires ";

  /** The types of {@code rule-dsl} that the manual lists, each with its nested types. */
  static final List<String> EMBEDDING_TYPES =
      List.of(
          "read/SourceReader",
          "read/ReadResult",
          "read/CsvTables",
          "source/SourceText",
          "source/TextFiles",
          "source/Diagnostic",
          "source/Mistakes",
          "source/Severity",
          "source/Span",
          "ast/Model",
          "ast/Dialects",
          "check/Checker",
          "check/Sources",
          "compile/MatcherCompiler",
          "match/DecoderLimits",
          "match/Matcher",
          "match/MessageView",
          "match/Matches",
          "match/MalformedMessage",
          "match/Violation",
          "match/LocalWindows",
          "explain/Explainer",
          "explain/Explanation",
          "explain/ExplanationJson",
          "window/Facts",
          "window/LiveRows",
          "value/Value",
          "value/ValueTooLargeException");

  private static final Pattern STABLE_CLASS =
      Pattern.compile(
          "io/distric/((task/api/)?[^/]+|dsl/(%s)(\\$.+)?)\\.class"
              .formatted(String.join("|", EMBEDDING_TYPES)));

  /** Finds a type of {@code rule-dsl} in a signature. */
  private static final Pattern LANGUAGE_TYPE = Pattern.compile("io/distric/dsl/([\\w/]+)");

  private PublicSignatures() {}

  /**
   * Prints the signatures in a jar or folder, or the breaks of a list of signatures.
   *
   * @param arguments the jar or folder; for a library also its package, and optionally the list
   */
  public static void main(String[] arguments) throws IOException {
    Pattern classes =
        arguments.length > 1
            ? Pattern.compile(arguments[1].replace('.', '/') + "/.+\\.class")
            : STABLE_CLASS;
    SortedSet<String> current = in(List.of(Path.of(arguments[0])), classes);
    if (arguments.length <= 2) {
      current.forEach(System.out::println);
      return;
    }
    breaks(released(Path.of(arguments[2])), current).forEach(System.out::println);
  }

  /** Reads a list in {@code qa/released/signatures}, without the heading that names its commit. */
  static List<String> released(Path list) throws IOException {
    return Files.readAllLines(list).stream().filter(line -> !line.startsWith("# ")).toList();
  }

  /** Returns the signatures in jars and folders with classes. */
  static SortedSet<String> in(List<Path> places) throws IOException {
    return in(places, STABLE_CLASS);
  }

  private static SortedSet<String> in(List<Path> places, Pattern classes) throws IOException {
    Map<String, ClassModel> types = new HashMap<>();
    for (Path place : places) {
      if (Files.isDirectory(place)) {
        read(place, classes, types);
      } else {
        try (FileSystem jar = FileSystems.newFileSystem(place)) {
          read(jar.getPath("/"), classes, types);
        }
      }
    }
    SortedSet<String> lines = new TreeSet<>();
    types.forEach(
        (name, type) -> {
          if (isPublic(name, types)) {
            signatures(type).stream()
                .filter(PublicSignatures::namesOnlyPublicTypes)
                .forEach(line -> lines.add(shortened(name + line)));
          }
        });
    return lines;
  }

  /**
   * Returns what breaks programs that were compiled against a release: signatures that are missing,
   * and further methods that these programs would have to implement.
   */
  static List<String> breaks(List<String> released, SortedSet<String> current) {
    List<String> breaks = new ArrayList<>();
    for (String line : released) {
      if (!line.contains(REQUIRES) && !current.contains(line)) {
        breaks.add("missing: " + line);
      }
    }
    for (String line : current) {
      if (line.contains(REQUIRES)
          && released.contains(typeOf(line) + " is open")
          && !released.contains(line)) {
        breaks.add("new: " + line);
      }
    }
    return breaks;
  }

  static String typeOf(String line) {
    return line.substring(0, line.indexOf(' '));
  }

  private static void read(Path root, Pattern classes, Map<String, ClassModel> types)
      throws IOException {
    try (Stream<Path> files = Files.walk(root.resolve("io/distric"))) {
      for (Path file : files.toList()) {
        if (classes.matcher(root.relativize(file).toString()).matches()) {
          ClassModel type = ClassFile.of().parse(file);
          types.put(type.thisClass().asInternalName(), type);
        }
      }
    }
  }

  private static boolean isPublic(String name, Map<String, ClassModel> types) {
    int nested = name.lastIndexOf('$');
    return types.get(name).flags().has(AccessFlag.PUBLIC)
        && (nested < 0 || isPublic(name.substring(0, nested), types));
  }

  private static boolean namesOnlyPublicTypes(String signature) {
    return LANGUAGE_TYPE
        .matcher(signature)
        .results()
        .allMatch(it -> EMBEDDING_TYPES.contains(it.group(1)));
  }

  private static List<String> signatures(ClassModel type) {
    List<String> lines = new ArrayList<>();
    lines.add(type.flags().has(AccessFlag.INTERFACE) ? " is an interface" : " is a class");
    boolean open =
        !type.flags().has(AccessFlag.FINAL)
            && type.findAttribute(Attributes.permittedSubclasses()).isEmpty()
            && isForImplementers(type.thisClass().asInternalName());
    if (open) {
      lines.add(" is open");
    }
    Stream.concat(type.superclass().stream(), type.interfaces().stream())
        .map(parent -> " extends " + parent.asInternalName())
        .filter(line -> !line.endsWith("java/lang/Object"))
        .forEach(lines::add);
    for (FieldModel field : type.fields()) {
      if (isVisible(field.flags())) {
        String fieldType = generic(field, field.fieldType().stringValue());
        lines.add(kind(field.flags()) + field.fieldName().stringValue() + " " + fieldType);
      }
    }
    for (MethodModel method : type.methods()) {
      if (isVisible(method.flags())) {
        String signature =
            method.methodName().stringValue() + generic(method, method.methodType().stringValue());
        lines.add(kind(method.flags()) + signature);
        if (open && method.flags().has(AccessFlag.ABSTRACT)) {
          lines.add(REQUIRES + signature);
        }
      }
    }
    return lines;
  }

  /** Applications implement only one type of {@code rule-dsl}, so the others can gain methods. */
  private static boolean isForImplementers(String type) {
    return !type.startsWith("io/distric/dsl/") || type.endsWith("/LiveRows");
  }

  private static boolean isVisible(AccessFlags flags) {
    return (flags.has(AccessFlag.PUBLIC) || flags.has(AccessFlag.PROTECTED))
        && !flags.has(AccessFlag.SYNTHETIC);
  }

  private static String kind(AccessFlags flags) {
    return flags.has(AccessFlag.STATIC) ? " static " : " has ";
  }

  private static String generic(AttributedElement member, String erased) {
    return member
        .findAttribute(Attributes.signature())
        .map(attribute -> attribute.signature().stringValue())
        .orElse(erased);
  }

  private static String shortened(String line) {
    return line.replace("io/distric/", "").replace("java/lang/", "");
  }
}
