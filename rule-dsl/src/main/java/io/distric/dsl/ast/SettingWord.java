package io.distric.dsl.ast;

import io.distric.dsl.ast.Configured.Kind;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The settings of endpoints, connections and windows, in the order in which they are printed.
 * Readers, printers, editors, the JSON Schema and the reference take them from here.
 */
public enum SettingWord {
  VERIFY(
      Kind.ENDPOINT,
      Form.EXPRESSION,
      "Checks the signature of each request: `stripe(secret(\"name\"))`, `github(…)`,"
          + " `standard_webhooks(…)`, `svix(…)`, `slack(…)`, `shopify(…)` or"
          + " `hmac_sha256(…, header: \"X-Signature\")`. Or checks its token or password:"
          + " `bearer(…)` or `basic(\"user\", …)`."),
  TOLERANCE(
      Kind.ENDPOINT, Form.EXPRESSION, "Maximum age of a signature with a time. Default: `5m`."),
  EACH(
      Kind.ENDPOINT,
      Form.EXPRESSION,
      "Makes a message of each element of a list: a field, or `body()` if the body is the list."
          + " `id` and `key` are then read from the element."),
  ID(
      Kind.ENDPOINT,
      Form.EXPRESSION,
      "The message id, by which a repeated request is recognized: a field, `header(\"Name\")`, or"
          + " a list of them. `false`: the messages have none."),
  REMEMBER(
      Kind.ENDPOINT,
      Form.EXPRESSION,
      "How long a repeated request is recognized, from `1d` to `30d`. Default: longer than the"
          + " provider of the scheme repeats."),
  ENDPOINT_KEY(
      Kind.ENDPOINT,
      "key",
      Form.EXPRESSION,
      "The partition key of the message: a field, or `header(\"Name\")`."),
  ENDPOINT_HEADERS(
      Kind.ENDPOINT,
      "headers",
      Form.VALUE,
      "Names of the headers that rules can read in `message_headers`."),
  ROLES(
      Kind.ENDPOINT,
      Form.VALUE,
      "Roles of your own that the endpoint has as a sender. Rules read them with `from_role`."),

  URL(Kind.CONNECTION, Form.VALUE, "The beginning of the URL of each request."),
  AUTH(
      Kind.CONNECTION,
      Form.EXPRESSION,
      "How requests are authenticated: `bearer(TOKEN)`, `basic(USER, PASSWORD)`, `header(NAME,"
          + " VALUE)` or `oauth2(token_url: URL, client_id: ID, client_secret: SECRET)`."),
  HEADERS(Kind.CONNECTION, Form.VALUE, "Headers of each request."),
  TIMEOUT(Kind.CONNECTION, Form.EXPRESSION, "The time limit of a request."),
  RATE(
      Kind.CONNECTION,
      Form.EXPRESSION,
      "Maximum number of tasks that start in a period, in the whole cluster: `10/1s`."),
  RUNNING(
      Kind.CONNECTION,
      Form.VALUE,
      "Maximum number of tasks that run at once, in the whole cluster."),
  AUTHORITIES(Kind.CONNECTION, Form.VALUE, "The certificates that can sign the server's, as PEM."),
  CERTIFICATE(Kind.CONNECTION, Form.VALUE, "The certificate that the server gets, as PEM."),
  PRIVATE_KEY(Kind.CONNECTION, Form.VALUE, "The key of the certificate, as PEM."),

  FAIL_IF(
      Kind.CONNECTION,
      Form.EXPRESSION,
      "Fails an attempt by its `result`, as the option of a task does: `not result.body.ok`."),
  ON(Kind.WINDOW, Form.EXPRESSION, "Counts only messages of this schema."),
  WINDOW_KEY(Kind.WINDOW, "key", Form.EXPRESSION, "Messages with the same key count together."),
  WHERE(Kind.WINDOW, Form.EXPRESSION, "Counts only messages that meet this condition."),
  OVER(Kind.WINDOW, Form.EXPRESSION, "The length of the window."),
  ZONE(Kind.WINDOW, Form.VALUE, "The time zone of a window that follows the calendar."),
  TIME(Kind.WINDOW, Form.EXPRESSION, "Counts a message at this time, and not at its receipt."),
  LATE(
      Kind.WINDOW,
      Form.EXPRESSION,
      "How long before its receipt the `time` of a message can be. Required with `time`."),
  SUM(Kind.WINDOW, Form.LABELLED, "Names the sum of an expression: `sum spent: amount`."),
  AVG(Kind.WINDOW, Form.LABELLED, "Names the average of an expression."),
  STDDEV(Kind.WINDOW, Form.LABELLED, "Names the standard deviation of an expression."),
  MIN(Kind.WINDOW, Form.LABELLED, "Names the lowest number or earliest time of an expression."),
  MAX(Kind.WINDOW, Form.LABELLED, "Names the highest number or latest time of an expression."),
  DISTINCT(Kind.WINDOW, Form.LABELLED, "Names the number of different values of an expression."),
  PREVIOUS(Kind.WINDOW, Form.LABELLED, "Names the value of an expression in the message before.");

  /** How the value of a setting is written in YAML and JSON. */
  public enum Form {
    /** An expression in a text, or a list of them. */
    EXPRESSION,
    /** A value, in the notation of parameters. */
    VALUE,
    /** A map from labels to expressions. The rule language repeats the word for each label. */
    LABELLED
  }

  private final Kind kind;
  private final String word;
  private final Form form;
  private final String help;

  SettingWord(Kind kind, Form form, String help) {
    this.kind = kind;
    this.word = name().toLowerCase(Locale.ROOT);
    this.form = form;
    this.help = help;
  }

  SettingWord(Kind kind, String word, Form form, String help) {
    this.kind = kind;
    this.word = word;
    this.form = form;
    this.help = help;
  }

  /** The first word of the setting in the rule language, and its key in YAML and JSON. */
  public String word() {
    return word;
  }

  public Form form() {
    return form;
  }

  /** One or two sentences in Markdown. */
  public String help() {
    return help;
  }

  public static List<SettingWord> of(Kind kind) {
    return Arrays.stream(values()).filter(it -> it.kind == kind).toList();
  }

  public static List<String> words(Kind kind) {
    return of(kind).stream().map(SettingWord::word).toList();
  }

  public static Optional<SettingWord> find(Kind kind, String word) {
    return of(kind).stream().filter(it -> it.word.equals(word)).findFirst();
  }
}
