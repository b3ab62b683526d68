package io.distric.dsl.read.mapping;

import static io.distric.dsl.read.mapping.CellValues.shown;

import io.distric.dsl.ast.Cell;
import io.distric.dsl.ast.Cell.Range;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.print.CellText;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.dsl.value.Comparison;
import io.distric.dsl.value.Network;
import io.distric.dsl.value.Truth;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads a condition, and finds out whether its author probably meant another one. A hint shows a
 * spelling only if that is read without a doubt.
 */
public record CellDoubts(CellValues values, Notation notation) {
  /** Longer cells get no suggestion, because it would be too long to read. */
  private static final int LENGTH_MAX = 2_000;

  private static final int SHOWN_MAX = 60;
  private static final int IPV4_PREFIX = 96;
  private static final Pattern NOT_APPLICABLE =
      Pattern.compile("n/a|n\\. ?a\\.", Pattern.CASE_INSENSITIVE);
  private static final String OR_QUOTES = "; if it is one text, put it in double quotes";
  private static final Pattern CODES = Pattern.compile("([0-9]{1,18}) ?[-\u2013] ?([0-9]{1,18})");
  private static final Pattern FUNCTION =
      Pattern.compile(
          "(?:(?:starts?|begins?|ends?)[ _]?with[ (]|(?:contains|matches|like) ?\\(|like .*%).*",
          Pattern.CASE_INSENSITIVE);

  /** Where a cell is written. */
  public enum Notation {
    /** In a CSV or xlsx file. */
    FILE,
    /** In YAML or JSON, which nodes print too. */
    DATA,
    /** In the rule language, which has all texts in quotes. */
    BLOCK
  }

  /** Reads a cell as {@link CellParser} does, and reports at most one doubt about it. */
  public Cell read(String written, Consumer<BadCell> doubts) throws BadCell {
    String text = written.strip();
    Cell cell;
    try {
      cell = new CellParser(values).cell(text);
    } catch (BadCell fault) {
      throw meant(text)
          .flatMap(this::hint)
          .map(hint -> new BadCell(String.valueOf(fault.getMessage()), hint))
          .orElse(fault);
    }
    if (!cell.equals(Cell.ANY) && !isPrintedText(text, cell)) {
      doubt(text, cell).ifPresent(doubts);
    }
    return cell;
  }

  /** The printer leaves out the quotes of a text such as "null", which its author had written. */
  private boolean isPrintedText(String text, Cell cell) {
    return isString()
        && switch (notation) {
          case FILE -> false;
          case DATA -> text.equals(CellText.inText(cell));
          case BLOCK -> true;
        };
  }

  private boolean isString() {
    return values.column().type() == Schema.Type.Scalar.STRING && !values.column().ip();
  }

  private Optional<BadCell> doubt(String text, Cell cell) throws BadCell {
    if (values.column().ip()) {
      return cell.ranges().stream().flatMap(range -> ofNetwork(range).stream()).findFirst();
    }
    if (!isString()) {
      String written = notation == Notation.BLOCK ? CellText.inBlock(cell) : text;
      String matches = cell.negated() ? "no value" : "every value";
      return joined(cell)
          .map(
              meant ->
                  new BadCell(
                      shown(written) + " matches " + matches + ", because a comma means 'or'",
                      hint(meant).orElse("join the bounds with 'and'")));
    }
    Optional<Cell> meant = meant(text).filter(it -> !it.equals(cell));
    if (meant.isPresent()) {
      return Optional.of(
          new BadCell(
              shown(text) + " is read as " + reading(cell),
              hint(meant.get()).orElse("separate texts by commas, without brackets" + OR_QUOTES)));
    }
    return ofTexts(text, cell);
  }

  /** Warns of a cell such as 10.1.2.3/8, which matches the whole network 10.0.0.0/8. */
  private static Optional<BadCell> ofNetwork(Range range) {
    String text = range.single() instanceof Value.Text(var written) ? written : "";
    int slash = text.indexOf('/');
    Network network = slash < 0 ? null : Network.parse(text);
    if (network == null
        || !(network.firstNumber() instanceof Value.Num first)
        || first.equals(Network.exactNumber(new Value.Text(text.substring(0, slash))))) {
      return Optional.empty();
    }
    String start = Network.addressText(first.value().toBigInteger());
    // An address of IPv4 can be written as one of IPv6, whose prefix has 96 more bits.
    int bits = start.contains(":") ? network.prefix() : network.prefix() - IPV4_PREFIX;
    return Optional.of(
        new BadCell(
            shown(text) + " matches the whole network, and not only this address",
            "write %s/%s for the network, or %s for one address"
                .formatted(start, bits, text.substring(0, slash))));
  }

  private static String reading(Cell cell) {
    return cell.negated() || cell.ranges().size() > 1
        ? ExpressionPrinter.shortened(CellText.inBlock(cell), SHOWN_MAX)
        : "one text";
  }

  private Optional<Cell> meant(String text) {
    if (text.length() > LENGTH_MAX) {
      return Optional.empty();
    }
    try {
      return Optional.of(
          new CellParser(values).cell(new CellSpelling(values.column()).meant(text)));
    } catch (BadCell noCondition) {
      return Optional.empty();
    }
  }

  /** Returns the cell with one range in place of two bounds that together cover all values. */
  private static Optional<Cell> joined(Cell cell) {
    Range above = cell.ranges().stream().filter(it -> it.high() == null).findFirst().orElse(null);
    Range below = cell.ranges().stream().filter(it -> it.low() == null).findFirst().orElse(null);
    if (above == null || below == null) {
      return Optional.empty();
    }
    Value low = above.low();
    Value high = below.high();
    if (low == null || high == null || Comparison.less(low, high) != Truth.TRUE) {
      return Optional.empty();
    }
    List<Range> ranges = new ArrayList<>(cell.ranges());
    ranges.set(ranges.indexOf(above), new Range(low, above.lowOpen(), high, below.highOpen()));
    ranges.remove(below);
    return Optional.of(new Cell(cell.negated(), ranges, cell.missing()));
  }

  /** Finds a text without quotes that is probably more than a text. */
  private static Optional<BadCell> ofTexts(String written, Cell cell) {
    for (Range range : cell.ranges()) {
      if (range.single() instanceof Value.Text(var text) && !text.isEmpty()) {
        String hint = hintForText(text);
        if (!hint.isEmpty() && !written.contains(CellParser.quoted(text))) {
          return Optional.of(
              new BadCell(shown(text) + " matches only exactly this text", hint + OR_QUOTES));
        }
      }
    }
    return Optional.empty();
  }

  private static String hintForText(String text) {
    if (CellDamage.isNetwork(text)) {
      return "to match its addresses, declare the column as ip";
    }
    if (NOT_APPLICABLE.matcher(text).matches()) {
      return "write any for all values, or missing for no value";
    }
    if (isRangeOfCodes(text)) {
      return "for a range, declare the column as int, and write two points between the bounds";
    }
    if (FUNCTION.matcher(text).matches()) {
      return "call the function in the expression of a boolean column";
    }
    return CellDamage.ofKey(text);
  }

  /** Postcodes, months and telephone numbers have a hyphen too. */
  private static boolean isRangeOfCodes(String text) {
    Matcher codes = CODES.matcher(text);
    return codes.matches()
        && (codes.group(1).length() == codes.group(2).length() || codes.group(1).length() <= 2)
        && Long.parseLong(codes.group(1)) < Long.parseLong(codes.group(2));
  }

  /** Returns a hint with the spelling of a cell; empty if that would be misread too. */
  private Optional<String> hint(Cell meant) {
    String text = notation == Notation.BLOCK ? CellText.inBlock(meant) : CellText.inText(meant);
    try {
      boolean right =
          new CellParser(values).cell(text).equals(meant)
              && joined(meant).isEmpty()
              && (values.column().ip() || ofTexts("", meant).isEmpty());
      return right
          ? Optional.of("write " + text + (isString() ? OR_QUOTES : ""))
          : Optional.empty();
    } catch (BadCell misread) {
      return Optional.empty();
    }
  }
}
