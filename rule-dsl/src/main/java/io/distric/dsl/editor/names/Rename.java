package io.distric.dsl.editor.names;

import io.distric.dsl.editor.NameQuotes;
import io.distric.dsl.editor.TextRange;
import io.distric.dsl.editor.Workspace.Occurrence;
import io.distric.dsl.editor.names.Name.Kind;
import io.distric.dsl.source.Diagnostic;
import io.distric.dsl.source.SourceText;
import io.distric.dsl.value.Builtin;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Renames a declaration and all its uses in a project. Reads the changed files again, and refuses
 * unless exactly the same words refer to the declaration. Confined to one thread.
 */
public final class Rename {

  /**
   * The replacement of one name.
   *
   * @param at position of the old name
   * @param written the new name, in quotes if it needs them there
   */
  public record Change(Occurrence at, String written) {}

  private final ProjectNames project;
  private final Name name;
  private final TextRange place;

  private Rename(ProjectNames project, ProjectNames.Selected selected) {
    this.project = project;
    this.name = selected.name();
    this.place = selected.place();
  }

  /**
   * Begins to rename the name that is declared or used at an offset.
   *
   * @throws RenameRefusedException if there is none, or if its uses are not certain
   */
  public static Rename at(ProjectNames project, String uri, int offset)
      throws RenameRefusedException {
    Optional<Diagnostic> error = project.syntaxError();
    if (error.isPresent()) {
      throw new RenameRefusedException(
          "an error can hide uses of the name; correct it first: " + shown(error.get()));
    }
    Optional<ProjectNames.Selected> selected = project.at(uri, offset);
    if (selected.isEmpty()) {
      throw new RenameRefusedException(
          "this word is not the name of a declaration in this project");
    }
    if (selected.get().name().kind() == Kind.TEST) {
      throw new RenameRefusedException("the name of a test is its title; edit the title instead");
    }
    Rename rename = new Rename(project, selected.get());
    rename.checkUses();
    return rename;
  }

  /** The position of the name at the cursor, without quotes. */
  public TextRange place() {
    return place;
  }

  /**
   * Returns the changes for a new name, in the order of the files and their texts.
   *
   * @throws RenameRefusedException if the name is not valid, or would change a meaning
   */
  public List<Change> to(String text) throws RenameRefusedException {
    if (text.equals(name.text())) {
      return List.of();
    }
    Name renamed = name.withText(text);
    checkNewName(renamed);
    List<Change> changes = new ArrayList<>();
    Map<String, ProjectNames.File> files = new HashMap<>(project.files());
    for (String uri : project.files().keySet()) {
      Set<Integer> offsets = offsets(uri);
      if (!offsets.isEmpty()) {
        changes.addAll(changes(uri, offsets, renamed, files));
      }
    }
    checkResult(new ProjectNames(files), renamed);
    return changes;
  }

  /**
   * Checks a project that may be loaded together with this one.
   *
   * @throws RenameRefusedException if it mentions the name without declaring it
   */
  public void checkUnusedIn(ProjectNames other) throws RenameRefusedException {
    if (other.isDeclared(name)) {
      return;
    }
    String reason =
        "mentions it, but is in a separate project; remove the names that the folders both"
            + " declare, or rename it by hand";
    for (Map.Entry<String, ProjectNames.File> file : other.files().entrySet()) {
      String uri = file.getKey();
      for (Word word : other.words(uri).all()) {
        if (mentions(word) && word.meanings().stream().noneMatch(other::isDeclared)) {
          throw refused(uri, word.line(), reason);
        }
      }
      // A syntax error hides words.
      String text = other.source(uri).text();
      int start = text.indexOf(name.text());
      if (start >= 0 && file.getValue().read().hasErrors()) {
        throw refused(uri, (int) text.substring(0, start + 1).lines().count(), reason);
      }
    }
  }

  private void checkUses() throws RenameRefusedException {
    boolean inTexts =
        project.files().keySet().stream().anyMatch(uri -> project.words(uri).escapesAsText(name));
    int declarations = 0;
    for (String uri : project.files().keySet()) {
      FileWords.Obstacle obstacle = project.words(uri).obstacle(name).orElse(null);
      if (obstacle != null) {
        throw refused(uri, obstacle.line(), obstacle.reason());
      }
      for (Word word : project.words(uri).all()) {
        Optional<String> doubt = doubt(word, inTexts);
        if (doubt.isPresent()) {
          throw refused(uri, word.line(), doubt.get());
        }
        if (isUniqueDeclaration(word) && ++declarations > 1) {
          throw refused(
              uri, word.line(), "declares it a second time; change one of the two by hand");
        }
      }
    }
  }

  private boolean isUniqueDeclaration(Word word) {
    return word.role() == Word.Role.DECLARATION
        && word.meanings().contains(name)
        && name.kind() != Kind.SCORE
        && name.kind() != Kind.SIGNAL;
  }

  private Optional<String> doubt(Word word, boolean inTexts) {
    if (word.meanings().contains(name)) {
      return word.meanings().stream()
          .filter(it -> !it.equals(name))
          .findFirst()
          .map(this::alsoMeans);
    }
    if (word.role() == Word.Role.CODE && !name.kind().allowsAnyText() && mentions(word)) {
      return Optional.of("has the name in MVEL code; rename it by hand");
    }
    return inTexts && word.role() == Word.Role.TEXT && word.meanings().isEmpty() && mentions(word)
        ? Optional.of(
            "has it in a text, and a workflow passes the name on as data; rename it by hand")
        : Optional.empty();
  }

  private boolean mentions(Word word) {
    return word.text().contains(name.text())
        && !WordPlaces.occurrences(word.text(), name.text()).isEmpty();
  }

  private String alsoMeans(Name other) {
    if (project.isDeclared(other)) {
      return "can also mean the " + other.described() + "; rename both by hand";
    }
    return "can also mean something that is not declared; "
        + (name.kind() == Kind.FIELD ? "name the schema after 'on' or 'given', or " : "")
        + "rename it by hand";
  }

  private void checkNewName(Name renamed) throws RenameRefusedException {
    String text = renamed.text();
    if (text.isBlank() || text.codePoints().anyMatch(Character::isISOControl)) {
      throw new RenameRefusedException(
          "a name needs at least one character, and cannot have control characters");
    }
    if (!name.kind().allowsAnyText() && !NameQuotes.isPlain(text)) {
      throw new RenameRefusedException(
          "'" + text + "' is not a valid name: use letters, digits and _, and no digit first");
    }
    for (Kind kind : Kind.READABLE.contains(name.kind()) ? Kind.READABLE : List.of(name.kind())) {
      if (project.isDeclared(new Name(kind, text, name.owner()))) {
        throw taken(kind.word(), text);
      }
    }
    if (name.kind() == Kind.MACRO && Builtin.named(text).isPresent()) {
      throw taken("function", text);
    }
  }

  private static RenameRefusedException taken(String kind, String text) {
    return new RenameRefusedException(
        "the " + kind + " '" + text + "' already exists; choose another name");
  }

  private Set<Integer> offsets(String uri) throws RenameRefusedException {
    Set<Integer> indexes = project.indexes(uri, name);
    Map<Integer, Integer> offsets = project.places(uri, name.text()).of(indexes);
    for (int index : indexes) {
      if (!offsets.containsKey(index)) {
        throw refused(
            uri,
            line(uri, index),
            "uses it where it cannot be edited, such as in a CSV or DMN file, with escapes, or"
                + " among too many equal keywords; rename it by hand");
      }
    }
    return new TreeSet<>(offsets.values());
  }

  /** Returns the changes of a file, and puts the changed file into a map. */
  private List<Change> changes(
      String uri, Set<Integer> offsets, Name renamed, Map<String, ProjectNames.File> files) {
    SourceText source = project.source(uri);
    offsets.addAll(RowKeys.of(source, name.text(), offsets));
    Spelling spelling = new Spelling(source, renamed);
    List<Change> changes = new ArrayList<>();
    StringBuilder text = new StringBuilder();
    int copied = 0;
    for (int start : offsets) {
      TextRange old = new TextRange(start, start + name.text().length());
      changes.add(new Change(new Occurrence(uri, old), spelling.at(old)));
      text.append(source.text(), copied, start).append(changes.getLast().written());
      copied = old.end();
    }
    text.append(source.text(), copied, source.text().length());
    files.put(
        uri, ProjectNames.File.of(new SourceText(source.name(), text.toString(), source.beside())));
    return changes;
  }

  private void checkResult(ProjectNames after, Name renamed) throws RenameRefusedException {
    Optional<Diagnostic> error = after.syntaxError().or(() -> newError(after));
    if (error.isPresent()) {
      throw new RenameRefusedException(
          "renaming the %s to '%s' would cause an error: %s"
              .formatted(name.described(), renamed.text(), shown(error.get())));
    }
    for (String uri : project.files().keySet()) {
      List<Word> old = project.words(uri).all();
      List<Word> changed = after.words(uri).all();
      for (int i = 0; i < old.size(); i++) {
        boolean same =
            i < changed.size()
                && (old.get(i).meanings().contains(name)
                    ? changed.get(i).meanings().equals(Set.of(renamed))
                    : !changed.get(i).meanings().contains(renamed));
        if (!same) {
          throw refused(
              uri,
              line(uri, i),
              "would change its meaning; choose another name than '" + renamed.text() + "'");
        }
      }
    }
  }

  /** A rename moves no lines, so an old error keeps its code and its line. */
  private Optional<Diagnostic> newError(ProjectNames after) {
    List<Diagnostic> errors = after.errors();
    if (errors.isEmpty()) {
      return Optional.empty();
    }
    Function<Diagnostic, String> key = it -> it.code() + it.file() + ":" + it.span().line();
    Set<String> old = project.errors().stream().map(key).collect(Collectors.toSet());
    return errors.stream().filter(it -> !old.contains(key.apply(it))).findFirst();
  }

  private int line(String uri, int index) {
    return project.words(uri).all().get(index).line();
  }

  private RenameRefusedException refused(String uri, int line, String reason) {
    return new RenameRefusedException(
        "the %s cannot be renamed: %s %s".formatted(name.described(), shown(uri, line), reason));
  }

  private static String shown(Diagnostic error) {
    return shown(error.file(), error.span().line()) + ": " + error.message();
  }

  /** Includes the folder, because a test file often has the name of the file that it tests. */
  private static String shown(String uri, int line) {
    return uri.substring(uri.lastIndexOf('/', uri.lastIndexOf('/') - 1) + 1) + ":" + line;
  }
}
