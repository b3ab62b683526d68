package io.distric.verticle.cli.author;

import java.util.Arrays;
import java.util.Locale;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** A language in which {@code distric init} creates a project. */
enum ProjectLanguage {
  PYTHON,
  TYPESCRIPT,
  JAVA,
  VERTX,
  C,
  SHELL;

  /** Reads the value of {@code --lang}. */
  static final class Converter implements ITypeConverter<ProjectLanguage> {
    @Override
    public ProjectLanguage convert(String text) {
      return Arrays.stream(values())
          .filter(language -> language.word().equalsIgnoreCase(text))
          .findFirst()
          .orElseThrow(
              () ->
                  new TypeConversionException(
                      "'%s' is not one of %s".formatted(text, Arrays.toString(values()))));
    }
  }

  String catalogFile() {
    return this == SHELL ? "hosts.distric" : "orders.distric";
  }

  boolean needsLibrary() {
    return this != C && this != SHELL;
  }

  boolean usesMaven() {
    return this == JAVA || this == VERTX;
  }

  /** Returns the name of the folder with the library. Maven projects share one repository. */
  String libraryFolder() {
    return usesMaven() ? JAVA.word() : word();
  }

  /** Returns the value of {@code --lang}, which is also the name of the template's folder. */
  String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  @Override
  public String toString() {
    return word();
  }
}
