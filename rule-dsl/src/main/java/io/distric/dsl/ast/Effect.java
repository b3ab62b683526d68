package io.distric.dsl.ast;

import io.distric.dsl.source.Span;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** An action of a rule. The actions of a rule run in the order of the file. */
public sealed interface Effect {

  /** Position in the source. */
  Span span();

  /** Returns actions in which each {@link StartingSignal} is replaced by its run and its signal. */
  static List<Effect> parts(List<Effect> effects) {
    List<Effect> parts = new ArrayList<>(effects.size());
    for (Effect effect : effects) {
      if (effect instanceof StartingSignal starting) {
        parts.add(starting.run());
        parts.add(starting.signal());
      } else {
        parts.add(effect);
      }
    }
    return parts;
  }

  /**
   * Returns the names of the field that a {@code set} or {@code remove} changes, and of the objects
   * that contain it. A leading {@code msg} is omitted: {@code msg.when} is the field {@code when}.
   *
   * @param path names only
   * @return an empty list for {@code msg} alone, which is not valid
   */
  static List<String> target(Expr.Path path) {
    return path.field().stream()
        .map(
            segment ->
                switch (segment) {
                  case Expr.Segment.Name(var name) -> name;
                  case Expr.Segment.Index _, Expr.Segment.Any _ ->
                      throw new IllegalArgumentException(
                          "only named fields can be set, not elements of lists");
                })
        .toList();
  }

  /**
   * Sets a field, such as {@code set amount_eur = …}. Later rules and the started workflows use the
   * new value.
   *
   * @param path names only
   * @param value the new value; missing removes the field
   */
  record SetField(Expr.Path path, Expr value, Span span) implements Effect {}

  /**
   * Removes a field, such as {@code remove card.pan}.
   *
   * @param path names only
   */
  record RemoveField(Expr.Path path, Span span) implements Effect {}

  /**
   * Starts a workflow.
   *
   * @param params input of the workflow, computed when the rule is evaluated
   * @param options options such as timeout and retry, for tasks without their own
   */
  record Run(String workflow, List<Expr.Entry> params, Options options, Span span)
      implements Effect {
    public Run {
      params = List.copyOf(params);
    }
  }

  /** Publishes an event to the streams. */
  record Emit(String topic, List<Expr.Entry> data, Span span) implements Effect {
    public Emit {
      data = List.copyOf(data);
    }
  }

  /**
   * Sends a signal to the instance of a workflow that has a business key, or to all instances with
   * some labels.
   *
   * @param key the business key
   * @param labels the labels; empty if the signal has a key
   * @param keep how long the signal waits for an instance that has not started yet
   * @param computedKeep computes this time instead, if it is no literal
   * @param drop whether it is dropped, and not listed as a dead letter, if nothing uses it
   */
  record Signal(
      String workflow,
      String name,
      List<Expr.Entry> payload,
      Optional<Expr> key,
      List<Expr.Entry> labels,
      Optional<Duration> keep,
      Optional<Expr> computedKeep,
      boolean drop,
      Span span)
      implements Effect {
    public Signal {
      payload = List.copyOf(payload);
      labels = List.copyOf(labels);
    }
  }

  /**
   * A signal with the option {@code start}. It starts its workflow if no instance has its key.
   *
   * @param input input of the new instance
   */
  record StartingSignal(Signal signal, List<Expr.Entry> input) implements Effect {
    public StartingSignal {
      input = List.copyOf(input);
    }

    @Override
    public Span span() {
      return signal.span();
    }

    /** Returns the start as an action without options. */
    public Run run() {
      return new Run(signal.workflow(), input, Options.NONE, span());
    }
  }

  /**
   * Cancels the open instances of a workflow that have a business key, or some labels.
   *
   * @param drop as in a {@link Signal}
   */
  record Cancel(
      String workflow, Optional<Expr> key, List<Expr.Entry> labels, boolean drop, Span span)
      implements Effect {
    public Cancel {
      labels = List.copyOf(labels);
    }
  }

  /** Puts values into the receipt. A field that an earlier action has given stays as it is. */
  record Reply(List<Expr.Entry> fields, Span span) implements Effect {
    public Reply {
      fields = List.copyOf(fields);
    }
  }

  /** Adds points to a score, which begins at 0 for each message: {@code add risk 50}. */
  record Add(String score, Expr points, Span span) implements Effect {}

  /** Takes the message out of a window that has counted it: {@code uncount daily}. */
  record Uncount(String window, Span span) implements Effect {}

  /** Ends the evaluation of the message. Later rules are skipped. */
  record Stop(Span span) implements Effect {}
}
