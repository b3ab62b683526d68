package io.distric.dsl.explore;

import io.distric.dsl.explore.OutcomeTable.Gap;
import io.distric.dsl.explore.OutcomeTable.Row;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A table of outcomes as its authors keep it. Immutable.
 *
 * <p>Each line is a row, or a comment from {@code #} on. The comments behind a row belong to it.
 */
public final class OutcomeFile {

  /** The file before its first update. */
  public static final OutcomeFile EMPTY =
      new OutcomeFile(
          Stream.concat(
                  OutcomeTable.LEGEND.stream(),
                  Stream.of(
                      "'distric test --outcomes FILE' compares this file, and --update writes it."))
              .map("# "::concat)
              .toList(),
          Map.of());

  private static final Pattern SPACES = Pattern.compile("(?U)[\\s\\p{Cf}]+");
  private static final Pattern EXAMPLE = Pattern.compile("# ?" + OutcomeTable.EXAMPLE + "(.*)");
  private static final Pattern STEPS = Pattern.compile("# ?" + OutcomeTable.STEPS + "(.*)");
  private static final Pattern GENERATED =
      Pattern.compile("# ?(" + OutcomeTable.EXAMPLE + "|" + OutcomeTable.STEPS + ").*");

  /** The endings in a file of release 2.2.0, whose rows an update replaces. */
  private static final Pattern OLD_ENDING = Pattern.compile("(?i)calledoff|needsanoperator.*");

  private static final String INDENT = "    ";
  private static final int QUOTED_MAX = 80;

  private final List<String> heading;

  /** The rows in the order of the file, by their {@link #key}. */
  private final Map<String, Entry> entries;

  /**
   * A row of the file.
   *
   * @param line its number, from 1
   */
  public record Entry(int line, String workflow, String text, List<String> comments) {

    /** Returns the story that the last update has written; empty if somebody has removed it. */
    public String story() {
      return generated(EXAMPLE);
    }

    /** Returns the comments that its authors have written. */
    public List<String> ownComments() {
      return comments.stream()
          .filter(it -> !GENERATED.matcher(OutcomeTable.oneLine(it)).matches())
          .toList();
    }

    private boolean hasExample(Row row) {
      return story().equals(row.story()) && generated(STEPS).equals(row.steps());
    }

    private String generated(Pattern kind) {
      return comments.stream()
          .flatMap(it -> kind.matcher(OutcomeTable.oneLine(it)).results())
          .map(it -> it.group(1))
          .findFirst()
          .orElse("");
    }
  }

  /**
   * A row of the file to which no story leads.
   *
   * @param instead the row to which its story leads
   */
  public record Vanished(Entry entry, Optional<Row> instead) {}

  /** A row that still exists, but whose example leads to another one. */
  public record Moved(Entry entry, Row instead) {}

  /**
   * The differences between the file and a table.
   *
   * @param moved concerns only comments, so it is no change
   */
  public record Changes(List<Row> added, List<Vanished> vanished, List<Moved> moved) {
    public boolean isEmpty() {
      return added.isEmpty() && vanished.isEmpty();
    }
  }

  /** A line that is neither a row nor a comment. The message begins with its number. */
  public static final class MalformedException extends Exception {
    private static final long serialVersionUID = 1;

    MalformedException(int line, String text, String why) {
      super(
          "%d: '%s' is no row of a table of outcomes: %s"
              .formatted(
                  line,
                  text.length() > QUOTED_MAX ? text.substring(0, QUOTED_MAX) + "…" : text,
                  why));
    }
  }

  private OutcomeFile(List<String> heading, Map<String, Entry> entries) {
    this.heading = heading;
    this.entries = entries;
  }

  /** Reads a file. */
  public static OutcomeFile parse(String text) throws MalformedException {
    List<String> heading = new ArrayList<>();
    Map<String, Entry> entries = new LinkedHashMap<>();
    List<String> comments = heading;
    int number = 0;
    for (String line : text.lines().toList()) {
      number++;
      int hash = line.indexOf('#');
      String row = OutcomeTable.oneLine(hash < 0 ? line : line.substring(0, hash));
      if (!squeezed(row).isEmpty()) {
        Entry entry = new Entry(number, workflow(number, row), row, new ArrayList<>());
        comments = entries.computeIfAbsent(key(row), _ -> entry).comments;
      }
      if (hash >= 0) {
        comments.add(line.substring(hash).stripTrailing());
      }
    }
    return new OutcomeFile(
        heading.isEmpty() && entries.isEmpty() ? EMPTY.heading : withLegend(heading), entries);
  }

  /** Replaces the legend of another release, and keeps the comments around it. */
  private static List<String> withLegend(List<String> heading) {
    int first = heading.indexOf(EMPTY.heading.getFirst());
    int last = heading.indexOf(EMPTY.heading.getLast());
    if (first < 0 || last < first) {
      return heading;
    }
    Stream<String> own =
        heading.subList(first + 1, last).stream()
            .filter(it -> !it.startsWith("#   ") && !EMPTY.heading.contains(it));
    return Stream.of(
            heading.stream().limit(first),
            EMPTY.heading.stream(),
            own,
            heading.stream().skip(last + 1L))
        .flatMap(it -> it)
        .toList();
  }

  /** Checks a row, and returns its first cell. */
  private static String workflow(int line, String row) throws MalformedException {
    String[] cells = squeezed(row).split("\\|", -1);
    if (cells.length < 2 || cells[0].isEmpty()) {
      throw new MalformedException(
          line, row, "a row begins with 'WORKFLOW | ENDING', and a comment with '#'");
    }
    if (Arrays.stream(Outcome.Ending.values())
            .noneMatch(it -> squeezed(it.words()).equalsIgnoreCase(cells[1]))
        && !OLD_ENDING.matcher(cells[1]).matches()) {
      throw new MalformedException(
          line, row, "its second cell is no ending, such as 'completed' or 'failed'");
    }
    return cells[0];
  }

  private static String squeezed(String text) {
    return SPACES.matcher(text).replaceAll("");
  }

  /** Returns a text that is equal for equal rows. Only names have a letter case. */
  private static String key(String row) {
    String[] cells = squeezed(row).split("\\|", -1);
    for (int i = 1; i < cells.length; i++) {
      int end = i == 1 ? cells[i].length() : Math.max(0, cells[i].indexOf(':'));
      cells[i] = cells[i].substring(0, end).toLowerCase(Locale.ROOT) + cells[i].substring(end);
    }
    return String.join("|", cells);
  }

  /** Finds the row of a table that a line of a file spells. */
  public static Optional<Row> find(OutcomeTable table, String line) {
    String wanted = key(line.split("#", -1)[0]);
    return table.rows().stream().filter(it -> key(it.outcome().text()).equals(wanted)).findFirst();
  }

  /** Compares the rows. One cannot vanish if the search of its workflow was cut short. */
  public Changes compare(OutcomeTable table) {
    Set<String> found =
        table.rows().stream().map(it -> key(it.outcome().text())).collect(Collectors.toSet());
    return new Changes(
        table.rows().stream().filter(this::isNew).toList(),
        entries.entrySet().stream()
            .filter(it -> !found.contains(it.getKey()))
            .map(Map.Entry::getValue)
            .filter(it -> !withGap(table, Set.of(Gap.LIMIT)).contains(it.workflow))
            .map(it -> new Vanished(it, instead(it, sameStories(it, table))))
            .toList(),
        table.rows().stream()
            .filter(it -> !table.gaps().containsKey(it.outcome().workflow()))
            .flatMap(it -> moved(it, table).stream())
            .toList());
  }

  private Optional<Moved> moved(Row row, OutcomeTable table) {
    Entry entry = entries.get(key(row.outcome().text()));
    if (entry == null || entry.hasExample(row)) {
      return Optional.empty();
    }
    List<Row> stories = sameStories(entry, table);
    return stories.stream().anyMatch(it -> it.outcome().equals(row.outcome()))
        ? Optional.empty()
        : instead(entry, stories).map(it -> new Moved(entry, it));
  }

  private boolean isNew(Row row) {
    return !entries.containsKey(key(row.outcome().text()));
  }

  /** Several tests can have a story with the same words, so the steps must fit too. */
  private List<Row> sameStories(Entry entry, OutcomeTable table) {
    return table.replay().apply(entry.story()).stream()
        .filter(it -> workflow(it.row()).equals(entry.workflow))
        .filter(it -> it.follows(entry.generated(STEPS)))
        .map(OutcomeTable.Replay::row)
        .filter(it -> entry.hasExample(it) || !isExample(it))
        .toList();
  }

  private boolean isExample(Row row) {
    Entry entry = entries.get(key(row.outcome().text()));
    return entry != null && entry.hasExample(row);
  }

  /** Returns the story that keeps longest to the old steps; none if this leaves several rows. */
  private static Optional<Row> instead(Entry entry, List<Row> stories) {
    String steps = entry.generated(STEPS);
    int most =
        stories.stream()
            .mapToInt(it -> OutcomeTable.commonSteps(steps, it.steps()))
            .max()
            .orElse(0);
    List<Row> closest =
        stories.stream().filter(it -> OutcomeTable.commonSteps(steps, it.steps()) == most).toList();
    return closest.stream().map(Row::outcome).distinct().count() == 1
        ? Optional.of(closest.getFirst())
        : Optional.empty();
  }

  private static String workflow(Row row) {
    return Outcome.escaped(row.outcome().workflow());
  }

  private static Set<String> withGap(OutcomeTable table, Set<Gap> kinds) {
    return table.gaps().entrySet().stream()
        .filter(it -> kinds.contains(it.getValue()))
        .map(it -> Outcome.escaped(it.getKey()))
        .collect(Collectors.toSet());
  }

  /** Returns the workflows of the file that no story of a table has run. */
  public SortedSet<String> unexplored(OutcomeTable table) {
    SortedSet<String> names = new TreeSet<>();
    entries.values().forEach(it -> names.add(it.workflow));
    table.rows().forEach(it -> names.remove(workflow(it)));
    names.removeAll(withGap(table, Set.of(Gap.values())));
    return names;
  }

  /**
   * Returns the text with the rows of each workflow that a table has explored completely. The other
   * rows stay, and so do the comments of the authors.
   */
  public String updated(OutcomeTable table) {
    Set<String> incomplete = withGap(table, Set.of(Gap.values()));
    SortedMap<String, List<String>> blocks = new TreeMap<>();
    for (Row row : table.rows()) {
      if (!incomplete.contains(workflow(row))) {
        List<String> lines = blocks.computeIfAbsent(workflow(row), _ -> new ArrayList<>());
        lines.add(row.outcome().text());
        row.comments().forEach(it -> lines.add(INDENT + "# " + it));
        Stream.ofNullable(entries.get(key(row.outcome().text())))
            .flatMap(it -> it.ownComments().stream())
            .forEach(it -> lines.add(INDENT + it));
      }
    }
    Set<String> written = Set.copyOf(blocks.keySet());
    for (Entry entry : entries.values()) {
      if (!written.contains(entry.workflow)) {
        List<String> lines = blocks.computeIfAbsent(entry.workflow, _ -> new ArrayList<>());
        lines.add(entry.text);
        entry.comments.forEach(it -> lines.add(INDENT + it));
      }
    }
    return Stream.concat(Stream.of(heading), blocks.values().stream())
        .filter(it -> !it.isEmpty())
        .map(it -> String.join("\n", it) + "\n")
        .collect(Collectors.joining("\n"));
  }
}
