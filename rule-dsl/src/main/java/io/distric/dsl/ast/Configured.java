package io.distric.dsl.ast;

import io.distric.dsl.source.Span;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A declaration whose body consists of settings: an endpoint, a connection or a window.
 *
 * @param name unique among the declarations of its kind
 * @param title for people, may be empty
 * @param settings in the order of {@link SettingWord}, and then in that of the source
 */
public record Configured(
    Kind kind, String name, String title, List<Setting> settings, Comments comments, Span span)
    implements Commented<Configured> {

  public Configured {
    settings = settings.stream().sorted(Comparator.comparing(Setting::word)).toList();
  }

  /** Returns the value of a setting that has no label. */
  public Optional<Expr> find(SettingWord word) {
    return settings.stream().filter(it -> it.word() == word).findFirst().map(Setting::value);
  }

  @Override
  public Configured withComments(Comments others) {
    return new Configured(kind, name, title, settings, others, span);
  }

  /** What is declared. */
  public enum Kind {
    ENDPOINT,
    CONNECTION,
    WINDOW;

    /** The row of this kind in the table of all declarations. */
    public DeclarationKind declaration() {
      return DeclarationKind.valueOf(name());
    }

    /** Converts the kind of a declaration whose body consists of settings. */
    public static Kind of(DeclarationKind kind) {
      return valueOf(kind.name());
    }

    /** The keyword of the declaration. */
    public String word() {
      return declaration().keyword();
    }

    /** The keyword with its article, for messages. */
    public String withArticle() {
      return declaration().withArticle();
    }
  }

  /**
   * One line of the body, such as {@code over 1h} or {@code sum spent: amount}.
   *
   * @param label present if the word has the form {@link SettingWord.Form#LABELLED}
   * @param value a list if the author wrote several values with commas between them
   */
  public record Setting(SettingWord word, Optional<String> label, Expr value, Span span) {

    /** The place of the setting in {@link Comments}. No two settings have the same one. */
    public String place() {
      return word.word() + label.map(it -> "/" + it).orElse("");
    }
  }
}
