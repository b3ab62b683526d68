package io.distric.verticle.cli.author;

import io.distric.dsl.ast.Model;
import io.distric.dsl.print.FileFormat;
import io.distric.dsl.print.LanguagePrinter;
import io.distric.dsl.read.ReadResult;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.DiagnosticPrinter;
import io.distric.dsl.source.SourceText;
import io.distric.verticle.cli.session.Terminal;
import java.util.Optional;

/** Prints a source in the same or another format, and checks that its meaning is unchanged. */
final class FormatConversion {

  private static final SourceReader READER = new SourceReader();

  private FormatConversion() {}

  /** Returns the source in a format. Prints errors and returns empty if the source has any. */
  static Optional<String> print(Terminal terminal, SourceText source, FileFormat format) {
    // Without the files of table rows, so that the rows stay in those files.
    ReadResult result = READER.read(new SourceText(source.name(), source.text()));
    result.diagnostics().forEach(d -> terminal.err().println(DiagnosticPrinter.print(d, source)));
    if (result.hasErrors()) {
      return Optional.empty();
    }
    boolean isSameFormat = FileFormat.ofFile(source.name()).equals(Optional.of(format));
    // Unlike format.print(), layOut() keeps the comments of YAML files.
    Optional<String> laidOut = isSameFormat ? READER.layOut(source) : Optional.empty();
    if (laidOut.isPresent() && isSame(laidOut.get(), format, result)) {
      return laidOut;
    }
    String text =
        format == FileFormat.DSL && FileFormat.ofFile(source.name()).orElse(format) == format
            ? LanguagePrinter.format(result.model(), source.text(), it -> read(it, format))
            : format.print(result.model());
    if (format == FileFormat.DSL && !isSame(text, format, result)) {
      // The first text keeps clauses with comments as written. This one moves the comments out.
      text = LanguagePrinter.print(result.model(), false);
    }
    if (!isSame(text, format, result)) {
      throw new IllegalStateException(
          "internal error: the conversion would change the meaning of "
              + source.name()
              + "; the file is unchanged");
    }
    return Optional.of(text);
  }

  private static boolean isSame(String text, FileFormat format, ReadResult as) {
    return read(text, format).equals(Optional.of(as.model()));
  }

  private static Optional<Model> read(String text, FileFormat format) {
    ReadResult result = READER.read(new SourceText("printed" + format.ending(), text));
    return result.hasErrors() ? Optional.empty() : Optional.of(result.model());
  }
}
