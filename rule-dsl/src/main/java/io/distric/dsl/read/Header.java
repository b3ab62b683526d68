package io.distric.dsl.read;

import io.distric.dsl.read.mapping.BadCell;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Finds the header and the sheet of a table of any kind.
 *
 * @param names the columns that the file must have
 */
record Header(List<String> names) {
  /** Maximum number of rows above the header, such as a title. */
  static final int TITLE_ROWS_MAX = 10;

  private static final Pattern SPACES = Pattern.compile("\\s+");

  /** The header "Card type" names the column card_type. */
  static String plain(String name) {
    String text = new Sheet.Entry(Sheet.Kind.TEXT, name).text();
    return SPACES.matcher(text.toLowerCase(Locale.ROOT)).replaceAll("_");
  }

  static List<Integer> positions(Sheet.Line header, String column) {
    String name = plain(column);
    return IntStream.range(0, header.cells().size())
        .filter(at -> plain(header.cell(at).text()).equals(name))
        .boxed()
        .toList();
  }

  /**
   * Takes the only visible sheet with all columns, or else the visible one with the most.
   *
   * @param choice says how to choose between several sheets
   */
  Sheet sheet(List<Sheet> sheets, String choice) throws BadCell {
    List<Sheet> visible = sheets.stream().filter(it -> !it.hidden()).toList();
    List<String> fitting = visible.stream().filter(this::fits).map(Sheet::name).toList();
    if (fitting.size() > 1) {
      throw new BadCell(
          "the sheets '%s' and '%s' both have its columns"
              .formatted(fitting.get(0), fitting.get(1)),
          choice.replace("NAME", fitting.getFirst()));
    }
    return visible.stream()
        .max(Comparator.comparingLong(this::found))
        .orElseThrow(() -> new BadCell("all of its sheets are hidden", "show one of them"));
  }

  boolean fits(Sheet sheet) {
    return found(sheet) == names.size();
  }

  /** Returns how many of the columns the header of a sheet has. */
  long found(Sheet sheet) {
    return sheet.lines().isEmpty() ? 0 : found(line(sheet));
  }

  private long found(Sheet.Line line) {
    return names.stream().filter(name -> !positions(line, name).isEmpty()).count();
  }

  /** Returns the header of a sheet that is not empty. */
  Sheet.Line line(Sheet sheet) {
    return sheet.lines().stream()
        .limit(TITLE_ROWS_MAX + 1)
        .max(Comparator.comparingLong(this::found))
        .orElseThrow();
  }

  /**
   * Returns the names of the columns of a lookup table, whose other columns are not declared. A
   * header that spells the known columns exactly stays as it is. Otherwise these get their declared
   * names, and the others are converted like them.
   */
  List<String> columns(List<String> written) {
    if (written.containsAll(names)) {
      return written;
    }
    boolean convertsAll = names.stream().allMatch(name -> name.equals(plain(name)));
    return written.stream()
        .map(
            column ->
                names.stream()
                    .filter(name -> plain(name).equals(plain(column)))
                    .findFirst()
                    .orElse(convertsAll ? plain(column) : column))
        .toList();
  }
}
