package io.distric.dsl.ast;

import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The kinds of declarations, in the order in which YAML and JSON files are printed. Readers,
 * printers, the checker, editors, the catalog and the JSON Schema take them from here.
 */
public enum DeclarationKind {
  SCHEMA(
      "schema",
      Keyword.RESERVED,
      Namespace.OWN,
      "Declares the fields of a kind of message. `subject FIELD` names the person for erasures."),
  CONSTANT(
      "const", Keyword.RESERVED, Namespace.VALUES, "Names a value. Numbers are exact decimals."),
  LIST("list", Keyword.RESERVED, Namespace.VALUES, "Names a list of values, for use with `in`."),
  TABLE(
      "table",
      Keyword.RESERVED,
      Namespace.VALUES,
      "Finds rows of a CSV file by a key: `fx[currency].rate`. Braces after the key declare the"
          + " types of its columns."),
  MACRO("macro", Keyword.RESERVED, Namespace.OWN, "Names an expression with parameters."),
  ENDPOINT(
      "endpoint", Keyword.ALSO_NAME, Namespace.OWN, "Receives webhooks at `POST /hooks/NAME`."),
  CONNECTION(
      "connection",
      Keyword.ALSO_NAME,
      Namespace.OWN,
      "Names the address and authentication of a server, for HTTP tasks."),
  WINDOW(
      "window",
      Keyword.ALSO_NAME,
      Namespace.VALUES,
      "Counts and sums recent messages by a key: `per_card.count`."),
  DECISION(
      "decision",
      Keyword.ALSO_NAME,
      Namespace.VALUES,
      "Finds results in rows with conditions, from a block, CSV or xlsx: `fee.points`."),
  MODEL(
      "model",
      Keyword.ALSO_NAME,
      Namespace.VALUES,
      "Scores a message with trees from XGBoost or LightGBM: `fraud.probability`."),
  RULE(
      "rule",
      Keyword.RESERVED,
      Namespace.OWN,
      "Runs actions for each message that meets a condition."),
  CHAIN(
      "chain",
      Keyword.RESERVED,
      Namespace.OWN,
      "Makes rules depend on others: `a -> b` evaluates `b` only if `a` has matched."),
  WORKFLOW(
      "workflow", Keyword.RESERVED, Namespace.OWN, "Runs tasks, with retries and compensation."),
  SCHEDULE("schedule", Keyword.RESERVED, Namespace.OWN, "Starts a workflow at given times."),
  TEST("test", Keyword.RESERVED, Namespace.OWN, "Tests rules and workflows with example messages.");

  /** Where the keyword of a declaration is valid. */
  public enum Keyword {
    /** It needs quotes as an id. */
    RESERVED,
    /** It is also valid wherever a name is. A new keyword must be, or it would break files. */
    ALSO_NAME
  }

  /** The declarations among which a name must be unique. */
  public enum Namespace {
    /** Those of the same kind. */
    OWN,
    /** Those of all kinds that expressions read by their name. */
    VALUES
  }

  /** All kinds, in their order. */
  public static final List<DeclarationKind> ALL = List.of(values());

  private final String keyword;
  private final Keyword use;
  private final Namespace namespace;
  private final String help;

  DeclarationKind(String keyword, Keyword use, Namespace namespace, String help) {
    this.keyword = keyword;
    this.use = use;
    this.namespace = namespace;
    this.help = help;
  }

  /** The first word of the declaration in the rule language. */
  public String keyword() {
    return keyword;
  }

  /** Whether the keyword is also valid wherever a name is. */
  public boolean isAlsoName() {
    return use == Keyword.ALSO_NAME;
  }

  /** The name of the kind in messages and in the API. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** The name of the kind with its article, for messages. */
  public String withArticle() {
    return ("aeiou".indexOf(word().charAt(0)) < 0 ? "a " : "an ") + word();
  }

  /** The key of these declarations in YAML and JSON. */
  public String section() {
    return word() + "s";
  }

  public Namespace namespace() {
    return namespace;
  }

  /**
   * Whether the declarations are {@link Declared.Entry entries}. In YAML and JSON, their section is
   * a map from names to values. All other sections are lists.
   */
  public boolean isEntry() {
    return this == CONSTANT || this == LIST;
  }

  /** One or two sentences in Markdown. */
  public String help() {
    return help;
  }

  /** The kinds that have a namespace. */
  public static List<DeclarationKind> in(Namespace namespace) {
    return ALL.stream().filter(kind -> kind.namespace == namespace).toList();
  }

  public static Optional<DeclarationKind> ofKeyword(String keyword) {
    return ALL.stream().filter(kind -> kind.keyword.equals(keyword)).findFirst();
  }

  public static Optional<DeclarationKind> ofSection(String section) {
    return ALL.stream().filter(kind -> kind.section().equals(section)).findFirst();
  }
}
