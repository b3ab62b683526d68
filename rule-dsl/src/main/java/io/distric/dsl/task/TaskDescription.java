package io.distric.dsl.task;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Describes a task type. All texts are Markdown.
 *
 * @param type the name of the task type
 * @param origin where the task type comes from
 * @param summary what the task does, in one or two sentences
 * @param parameters the parameters, the required ones first
 * @param options the options in {@code with} that the task itself reads
 * @param results the fields of the result
 * @param others meaning of parameters with other names; empty if the task accepts none
 */
public record TaskDescription(
    String type,
    Origin origin,
    String summary,
    List<Parameter> parameters,
    List<Parameter> options,
    List<Result> results,
    String others) {

  /** Where a task type comes from. */
  public enum Origin {
    /** Built in, and no plugin can have its name. */
    RESERVED,
    /** Built in, but a user's task type with the same name replaces it. */
    HIDEABLE,
    /** Like {@link #HIDEABLE}, and coordinators run it instead of workers. */
    COORDINATOR,
    /** Part of an optional package. A user's task type with the same name replaces it. */
    PACKAGE,
    /** An ordinary plugin in an optional package. */
    PLUGIN,
    /** A task type of users, which a worker has described. */
    WORKER;

    /** Returns whether a user's task type with the same name replaces the task. */
    public boolean isHideable() {
      return this != RESERVED && this != PLUGIN && this != WORKER;
    }
  }

  /** The kind of value that a parameter needs, or that a result has. */
  public enum Shape {
    /** Every value. */
    ANY,
    /** A text. */
    TEXT,
    /** A number. */
    NUMBER,
    /** True or false. */
    BOOLEAN,
    /** A list. */
    LIST,
    /** A map. */
    MAP
  }

  /**
   * A parameter or an option.
   *
   * @param name its key
   * @param shape the kind of its value
   * @param fallback what applies without it; {@link #REQUIRED} if the task needs it
   * @param meaning its effect
   */
  public record Parameter(String name, Shape shape, String fallback, String meaning) {

    /** The {@code fallback} of a parameter that the task needs. */
    public static final String REQUIRED = "required";

    /** Returns whether the task fails without this parameter. */
    public boolean isRequired() {
      return fallback.equals(REQUIRED);
    }
  }

  /**
   * A field of the result.
   *
   * @param name its key
   * @param shape the kind of its value
   * @param content what it contains
   */
  public record Result(String name, Shape shape, String content) {}

  public TaskDescription {
    parameters = List.copyOf(parameters);
    options = List.copyOf(options);
    results = List.copyOf(results);
  }

  static TaskDescription of(String type, Origin origin, String summary) {
    return new TaskDescription(type, origin, summary, List.of(), List.of(), List.of(), "");
  }

  /** Returns the names of the parameters. */
  public List<String> names() {
    return parameters.stream().map(Parameter::name).toList();
  }

  /** Returns the parameter with a name. */
  public Optional<Parameter> parameter(String name) {
    return parameters.stream().filter(known -> known.name().equals(name)).findFirst();
  }

  /** Returns whether the task itself reads an option. */
  public boolean hasOption(String name) {
    return options.stream().anyMatch(known -> known.name().equals(name));
  }

  TaskDescription required(String name, Shape shape, String meaning) {
    return optional(name, shape, Parameter.REQUIRED, meaning);
  }

  TaskDescription optional(String name, Shape shape, String fallback, String meaning) {
    List<Parameter> all = plus(parameters, new Parameter(name, shape, fallback, meaning));
    return new TaskDescription(type, origin, summary, all, options, results, others);
  }

  TaskDescription option(String name, Shape shape, String fallback, String meaning) {
    List<Parameter> all = plus(options, new Parameter(name, shape, fallback, meaning));
    return new TaskDescription(type, origin, summary, parameters, all, results, others);
  }

  TaskDescription result(String name, Shape shape, String content) {
    List<Result> all = plus(results, new Result(name, shape, content));
    return new TaskDescription(type, origin, summary, parameters, options, all, others);
  }

  TaskDescription anyOther(String meaning) {
    return new TaskDescription(type, origin, summary, parameters, options, results, meaning);
  }

  private static <T> List<T> plus(List<T> list, T element) {
    List<T> all = new ArrayList<>(list);
    all.add(element);
    return all;
  }
}
