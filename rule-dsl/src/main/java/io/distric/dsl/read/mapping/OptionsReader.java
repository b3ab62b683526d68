package io.distric.dsl.read.mapping;

import io.distric.dsl.ast.ComputedTimes;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.OptionWord;
import io.distric.dsl.ast.OptionWord.Place;
import io.distric.dsl.ast.Options;
import io.distric.dsl.ast.StartOptions;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.ast.Written;
import io.distric.dsl.read.expression.Literals;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.task.FailIf;
import io.distric.dsl.value.Value;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads options of tasks, such as timeout, retry and priority. */
public record OptionsReader(ReadContext context, ParameterReader parameters) {

  private static final Set<String> ALL =
      OptionWord.words(
          Stream.of(Place.values()).filter(Place::hasTaskOptions).toArray(Place[]::new));

  /** Options with a component of their own in the record. All others go to {@link Options#more}. */
  private static final Set<String> COMPONENTS =
      Set.of("timeout", "retry", "priority", "deadline", "affinity", "idempotency_key");

  /** Options in {@link Options#more} that must be true or false. */
  private static final Set<String> FLAGS =
      Set.of(
          Options.OPTIONAL,
          Options.STRICT_INPUT,
          Options.STRICT_EFFECTS,
          Options.READ_ONLY,
          Options.AUTO_RETRY,
          Options.AUTO_UNDO);

  private static final Set<String> RETRY = OptionWord.words(Place.RETRY);
  private static final BigDecimal THOUSAND = BigDecimal.valueOf(1_000);

  public Options options(CheckedMap section) {
    if (ALL.stream().noneMatch(section::has)) {
      return Options.NONE;
    }
    List<Expr.Entry> more = new ArrayList<>();
    for (String key : List.of(ComputedTimes.TIMEOUT, ComputedTimes.DEADLINE)) {
      section.computed(key).ifPresent(value -> more.add(new Expr.Entry(key, value)));
    }
    Optional<Duration> timeout = section.literalDuration("timeout");
    Optional<Options.Retry> retry = section.get("retry").map(node -> retry(node, more));
    for (Node.Member member : section.node().members()) {
      if (FLAGS.contains(member.key())) {
        Value value = Value.Bool.of(context.bool(member.value(), member.key()));
        more.add(new Expr.Entry(member.key(), new Expr.Literal(value, member.value().span())));
      } else if (member.key().equals(Options.STRICT_VALUES)) {
        more.add(
            new Expr.Entry(
                member.key(), new Expr.Literal(strictness(member.value()), member.value().span())));
      } else if (member.key().equals(Options.RETENTION)) {
        Value value = new Value.Length(context.duration(member.value(), member.key()));
        more.add(new Expr.Entry(member.key(), new Expr.Literal(value, member.value().span())));
      } else if (member.key().equals(FailIf.OPTION)) {
        more.add(new Expr.Entry(member.key(), parameters.failIf(member.value())));
      } else if (ALL.contains(member.key()) && !COMPONENTS.contains(member.key())) {
        more.add(new Expr.Entry(member.key(), parameters.value(member.value())));
      }
    }
    return new Options(
        timeout,
        retry,
        section.get("priority").map(n -> context.integer(n, "priority", 0, 9)),
        section.literalDuration("deadline"),
        section.get("affinity").map(parameters::value),
        section.get("idempotency_key").map(parameters::value),
        more);
  }

  private Value strictness(Node node) {
    if (node instanceof Node.Scalar(Value.Text text, _, _)
        && text.equals(new Value.Text(Options.ALL_VALUES))) {
      return text;
    }
    if (node instanceof Node.Scalar(Value.Bool flag, _, _)) {
      return flag;
    }
    context.error(
        DiagnosticCode.BAD_VALUE,
        node,
        "strict_values is " + node.kind() + ", expected true, false or \"all\"",
        "write strict_values: \"all\"");
    return Value.Bool.FALSE;
  }

  /** Reads the options of the key of a workflow. */
  public Workflow.KeyOptions key(CheckedMap section) {
    String once = OptionWord.ONCE.word();
    return new Workflow.KeyOptions(
        section.get(once).map(it -> context.duration(it, once)),
        section.get(StartOptions.ON_RUNNING).flatMap(it -> choice(it, OptionWord.KEY_ON_RUNNING)));
  }

  /** Reads the option {@code other_input} of the key of a workflow. */
  public Optional<String> otherInput(CheckedMap section) {
    OptionWord option = OptionWord.OTHER_INPUT;
    return section.get(option.word()).flatMap(it -> choice(it, option));
  }

  private Optional<String> choice(Node node, OptionWord option) {
    List<String> words = option.texts();
    if (parameters.value(node) instanceof Expr.Literal(Value.Text(String word), _)
        && words.contains(word)) {
      return Optional.of(word);
    }
    context.error(
        DiagnosticCode.BAD_VALUE,
        node,
        option.word() + " of a key must be one of \"" + String.join("\", \"", words) + "\"",
        "write it in quotes, as in " + option.word() + ": \"skip\"");
    return Optional.empty();
  }

  /** Reads the option {@code on_running} of a step that runs another workflow. */
  public Optional<Step.OnRunning> onRunning(CheckedMap section) {
    Node node = section.get(StartOptions.ON_RUNNING).orElse(null);
    if (node == null) {
      return Optional.empty();
    }
    String word =
        parameters.value(node) instanceof Expr.Literal(Value.Text(String text), _) ? text : "";
    Optional<Step.OnRunning> choice =
        Stream.of(Step.OnRunning.values()).filter(it -> it.word().equals(word)).findFirst();
    if (choice.isEmpty()) {
      context.error(
          DiagnosticCode.BAD_VALUE,
          node,
          "on_running of a step must be \"skip\" or \"fail\"",
          "write on_running: \"skip\"; only the run of a rule has other values");
    } else if (!section.isTrue(OptionWord.DETACHED.word())) {
      context.error(
          DiagnosticCode.BAD_VALUE,
          node,
          "only a detached workflow has the option on_running",
          "add detached: true, or remove on_running");
    }
    return choice;
  }

  /**
   * Reads the retry option. A plain number is the number of retries, while {@code attempts}
   * includes the first attempt.
   *
   * @param computed takes the delays that are expressions
   */
  private Options.Retry retry(Node node, List<Expr.Entry> computed) {
    if (node instanceof Node.Scalar) {
      int again = context.integer(node, "retry", 0, Integer.MAX_VALUE - 1);
      return Options.Retry.of(again + 1);
    }
    Optional<CheckedMap> section = CheckedMap.of(node, "retry", RETRY, context);
    if (section.isEmpty()) {
      return Options.Retry.of(1);
    }
    CheckedMap keys = section.get();
    Options.Retry standard = Options.Retry.of(1);
    Optional<Node> attempts = keys.require("attempts", "retry");
    return new Options.Retry(
        attempts.map(n -> context.integer(n, "attempts", 1, Integer.MAX_VALUE)).orElse(1),
        keys.get("backoff")
            .map(new BackoffReader(context, computed)::backoff)
            .orElse(standard.backoff()),
        keys.get("jitter").map(this::jitter).orElse(standard.jitter()),
        keys.names("on"),
        written(keys));
  }

  /** Records which keys the author wrote, so that formatters keep them if they have the default. */
  private static Written written(CheckedMap retry) {
    return new Written(
        Stream.of("backoff", "jitter")
            .filter(retry::has)
            .collect(Collectors.toMap(key -> key, _ -> "")));
  }

  private int jitter(Node node) {
    Optional<BigDecimal> share = share(node);
    boolean allowed =
        share.isPresent()
            && share.get().signum() >= 0
            && share.get().compareTo(BigDecimal.ONE) <= 0;
    if (!allowed) {
      context.error(
          DiagnosticCode.BAD_VALUE,
          node,
          "jitter is " + node.kind() + ", expected a share from 0% to 100%",
          "write 20%");
      return 0;
    }
    return share.get().multiply(THOUSAND).intValue();
  }

  private static Optional<BigDecimal> share(Node node) {
    if (node instanceof Node.Scalar(Value.Num(BigDecimal number), _, _)) {
      return Optional.of(number);
    }
    if (node instanceof Node.Scalar(Value.Text(String text), _, _)
        && text.matches("[0-9]{1,9}(\\.[0-9]{1,9})?%")) {
      return Literals.percent(text).map(v -> ((Value.Num) v).value());
    }
    return Optional.empty();
  }
}
