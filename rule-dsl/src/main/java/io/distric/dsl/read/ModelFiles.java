package io.distric.dsl.read;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.ModelFile;
import io.distric.dsl.ast.TrainedModel;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Diagnostics;
import io.distric.dsl.source.SourceText;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the files of trained models, and gives their content to the declarations. */
public final class ModelFiles {

  /** Number of characters at the beginning of a file that {@link #isModel} needs. */
  public static final int START_CHARS = 256;

  private static final int MENTIONS_MAX = 64;
  private static final Pattern DECLARATION =
      Pattern.compile("(?s)model(?:\\s.{1,1000}?\\bfrom\\s*r?[\"']|s[\"']?\\s*:)");
  private static final Pattern MENTION =
      Pattern.compile(
          "from[\"']?[:\\s]{0,200}+(?i:"
              + "r?\"([^\"\\n]{1,200}\\.(?:json|ubj|txt))\""
              + "|'([^'\\n]{1,200}\\.(?:json|ubj|txt))'"
              + "|([^\\s\"',:{}\\[\\]]{1,200}\\.(?:json|ubj|txt))(?![\\w.]))");
  private static final Pattern XGBOOST = Pattern.compile("\\W*\\{\\s*\"learner\"\\s*:");

  private ModelFiles() {}

  /** Whether a file with this beginning is a model of XGBoost, and so is no rule file in JSON. */
  public static boolean isModel(String start) {
    return XGBOOST.matcher(start).lookingAt();
  }

  /** Whether a file is UBJSON, whose bytes {@link SourceText#beside} contains in Base64. */
  public static boolean isBinary(String file) {
    return file.toLowerCase(Locale.ROOT).endsWith(".ubj");
  }

  /** Finds the names of the files that the models of a rule file may use. */
  static List<String> mentioned(String source) {
    if (!source.contains("model") || !DECLARATION.matcher(source).find()) {
      return List.of();
    }
    return MENTION
        .matcher(source)
        .results()
        .flatMap(ModelFiles::names)
        .distinct()
        .limit(MENTIONS_MAX)
        .toList();
  }

  private static Stream<String> names(MatchResult match) {
    return Stream.of(match.group(1), match.group(2), match.group(3)).filter(Objects::nonNull);
  }

  /** Fills the models whose file was read. The checker reports the others. */
  static Model fill(Model model, SourceText source, Diagnostics diagnostics) {
    if (model.models().isEmpty()) {
      return model;
    }
    List<TrainedModel> filled = model.models().stream().map(it -> filled(it, source)).toList();
    List<TrainedModel> unread =
        filled.stream().filter(it -> it.content().filter(ModelFile::isRead).isEmpty()).toList();
    if (!unread.isEmpty() && !source.beside().isEmpty()) {
      reportTooMany(unread, mentioned(source.text()), diagnostics);
    }
    return model.withModels(filled);
  }

  private static void reportTooMany(
      List<TrainedModel> unread, List<String> mentioned, Diagnostics diagnostics) {
    for (TrainedModel model : unread) {
      if (mentioned.size() == MENTIONS_MAX && !mentioned.contains(model.from())) {
        diagnostics.error(
            DiagnosticCode.MODEL_FILE,
            model.span(),
            "",
            "the file '%s' of model '%s' is not read, because a rule file can name up to %d model files"
                .formatted(model.from(), model.name(), MENTIONS_MAX),
            "move this model to another rule file");
      }
    }
  }

  private static TrainedModel filled(TrainedModel model, SourceText source) {
    ModelFile file = model.content().orElseGet(() -> ModelFile.ofPieces(List.of()));
    String saved = source.beside().get(model.from());
    if (!file.isRead() && saved != null) {
      file = file.withBytes(bytes(model.from(), saved));
    }
    Optional<String> scores = file.settings().verify().map(source.beside()::get);
    if (!file.hasScores() && scores.isPresent()) {
      file = file.withScores(scores.get());
    }
    return file.isRead() ? model.withContent(Optional.of(file)) : model;
  }

  private static byte[] bytes(String name, String saved) {
    try {
      return isBinary(name) ? Base64.getDecoder().decode(saved) : saved.getBytes(UTF_8);
    } catch (IllegalArgumentException e) {
      // The checker then says what is wrong with the content.
      return saved.getBytes(UTF_8);
    }
  }
}
