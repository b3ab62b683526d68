package io.distric.dsl.read.mapping;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.ModelFile;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Suggestion;
import io.distric.dsl.trees.ModelSettings;
import io.distric.dsl.trees.ModelSettings.Categories;
import io.distric.dsl.trees.ModelSettings.Rounds;
import io.distric.dsl.trees.ModelSettings.Source;
import io.distric.dsl.value.Value;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** Reads the keys of a trained model that the rule language has after {@code with}. */
public record ModelSettingsReader(ReadContext context, List<Expr.Entry> inputs) {

  /** The keys that authors write. */
  public static final Set<String> OPTIONS = Keys.of("rounds", "missing", "categories");

  /** The options, and the keys under which the catalog stores the files. */
  public static final Set<String> KEYS = Keys.joined(OPTIONS, Keys.of("content", "verify_content"));

  /** A number such as 1e999999 is not written out as the name of a category. */
  private static final int SCALE_MAX = 400;

  /** Returns the settings with the stored files; nothing if the declaration has neither. */
  public Optional<ModelFile> read(CheckedMap section, Optional<String> verify) {
    ModelSettings settings =
        new ModelSettings(
            verify,
            section
                .get("rounds")
                .flatMap(node -> context.word(node, "rounds", List.of("best", "all")))
                .map(word -> Rounds.valueOf(word.toUpperCase(Locale.ROOT))),
            section.get("missing").flatMap(this::missing),
            section.get("categories").map(this::categories).orElse(List.of()));
    if (verify.isEmpty() && section.has("verify_content")) {
      context.error(
          DiagnosticCode.MISSING_KEY,
          section.node(),
          "the model has 'verify_content', but no 'verify'",
          "name the file of the scores with 'verify', or remove 'verify_content'");
    }
    return ModelFile.of(section.names("content"), settings, section.names("verify_content"));
  }

  private Optional<BigDecimal> missing(Node node) {
    if (node instanceof Node.Scalar(Value.Num(var number), _, _)) {
      return Optional.of(number);
    }
    context.wrongShape(node, "missing", "a number, such as -999");
    return Optional.empty();
  }

  private List<Categories> categories(Node node) {
    if (!(node instanceof Node.Fields fields)) {
      context.wrongShape(node, "categories", "a map with the names of inputs as its keys");
      return List.of();
    }
    List<String> names = inputs.stream().map(Expr.Entry::key).toList();
    List<Categories> all = new ArrayList<>();
    for (Node.Member member : fields.members()) {
      if (context.takeComment(member)) {
        continue;
      }
      if (names.contains(member.key())) {
        categories(member, names.indexOf(member.key())).ifPresent(all::add);
      } else {
        context.error(
            DiagnosticCode.UNKNOWN_KEY,
            member.value(),
            "'categories' names '" + member.key() + "', which is no input of the model",
            Suggestion.hint(member.key(), names));
      }
    }
    return all;
  }

  private Optional<Categories> categories(Node.Member member, int position) {
    Node node = member.value();
    if (node instanceof Node.Scalar(Value.Text(var word), _, _)
        && List.of("file", "codes").contains(word)) {
      Source source = Source.valueOf(word.toUpperCase(Locale.ROOT));
      return Optional.of(new Categories(member.key(), position, source, List.of()));
    }
    if (node instanceof Node.Items items && !items.elements().isEmpty()) {
      List<Value> names = items.elements().stream().flatMap(it -> name(it).stream()).toList();
      return Optional.of(new Categories(member.key(), position, Source.LIST, names));
    }
    context.wrongShape(node, member.key(), "a list of categories, \"file\" or \"codes\"");
    return Optional.empty();
  }

  private Optional<Value> name(Node node) {
    if (node instanceof Node.Scalar(Value value, _, _)
        && !(value instanceof Value.Null)
        && !(value instanceof Value.Num(var number) && Math.abs(number.scale()) > SCALE_MAX)) {
      return Optional.of(value);
    }
    context.wrongShape(node, "a category", "a text, a number or a boolean");
    return Optional.empty();
  }
}
