package io.distric.verticle.cli.evaluate;

import io.distric.dsl.ast.Decision;
import io.distric.dsl.ast.Dialects;
import io.distric.dsl.ast.DmnSource;
import io.distric.dsl.ast.Model;
import io.distric.dsl.compile.MatcherCompiler;
import io.distric.dsl.feel.DmnEngine;
import io.distric.dsl.match.DecoderLimits;
import io.distric.dsl.match.MalformedMessage;
import io.distric.dsl.match.Matcher;
import io.distric.dsl.match.Matches;
import io.distric.dsl.match.MessageView;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.read.dmn.DmnFile;
import io.distric.dsl.source.DiagnosticPrinter;
import io.distric.dsl.source.Diagnostics;
import io.distric.dsl.source.SourceText;
import io.distric.dsl.source.TextFiles;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.Value;
import io.distric.protocol.Refusals;
import io.distric.verticle.cli.session.Terminal;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Collectors;

/**
 * Evaluates the supported decisions of a DMN file with the code of a node: a rule for each emits
 * its result. Confined to one thread.
 */
final class DmnEvaluation {
  private static final long FILE_BYTES_MAX = 64 << 20;
  private static final int REFUSALS_SHOWN_MAX = 100;

  private final DmnFile.Decisions file;
  private final List<Decision> decisions;
  private final Matcher matcher;
  private final MessageView view;
  private final Matches matches;
  private boolean failed;

  private DmnEvaluation(DmnFile.Decisions file) {
    this.file = file;
    this.decisions = file.supported();
    String rules =
        decisions.stream()
            .map(it -> "rule %1$s { emit \"decided\" { result: %1$s } }".formatted(it.name()))
            .collect(Collectors.joining("\n"));
    Model model = new SourceReader().read(new SourceText("dmn.distric", rules)).model();
    this.matcher =
        new MatcherCompiler(DecoderLimits.STANDARD, Dialects.NONE)
            .compile(model.withDecisions(decisions), 1);
    this.view = matcher.newView();
    this.matches = matcher.newMatches();
  }

  /** Reads a file, and prints its refusals. Returns nothing if no decision is supported. */
  static Optional<DmnEvaluation> of(Path file, Optional<DmnEngine> engine, Terminal terminal)
      throws IOException {
    if (Files.size(file) > FILE_BYTES_MAX) {
      throw new IOException(file + " has more than 64 MiB; split the model");
    }
    String name = file.toString();
    SourceText source = new SourceText(name, TextFiles.decode(Files.readAllBytes(file), name));
    Diagnostics diagnostics = new Diagnostics(name, REFUSALS_SHOWN_MAX);
    DmnFile.Decisions decisions = DmnFile.all(source.text(), engine, diagnostics);
    diagnostics.list().forEach(it -> terminal.err().println(DiagnosticPrinter.print(it, source)));
    return decisions.supported().isEmpty()
        ? Optional.empty()
        : Optional.of(new DmnEvaluation(decisions));
  }

  /** Whether a message was invalid, or a decision has failed or was refused. */
  boolean hasFailed() {
    return failed || !file.refused().isEmpty();
  }

  /** Returns the output for a message. */
  byte[] line(long number, byte[] message, long now, boolean json) {
    try {
      view.readData(message, 0, message.length, now, null);
    } catch (MalformedMessage e) {
      failed = true;
      return new EvalLine(!json).refused(number, Refusals.of(e));
    }
    matcher.match(view, matches);
    LinkedHashMap<String, Value> results = new LinkedHashMap<>();
    LinkedHashMap<String, Value> errors = new LinkedHashMap<>();
    for (String name : file.names()) {
      results.put(name, Value.Null.NULL);
      if (file.refused().containsKey(name)) {
        errors.put(name, new Value.Text("refused at " + file.refused().get(name)));
      }
    }
    for (int i = 0; i < matches.emits(); i++) {
      Matches.Emit emit = matches.emit(i);
      String name = decisions.get(Integer.parseInt(emit.ruleId().substring(1))).title();
      Value result = field(Json.trusted(emit.data()), "result");
      DmnSource.fault(result)
          .ifPresentOrElse(
              reason -> errors.put(name, new Value.Text(reason)),
              () -> results.put(name, field(result, DmnSource.VALUE)));
    }
    failed |= !errors.isEmpty();
    return json ? json(number, results, errors) : plain(number, results, errors);
  }

  private static Value field(Value object, String name) {
    return object instanceof Value.Fields(var fields)
        ? fields.getOrDefault(name, Value.Null.NULL)
        : Value.Null.NULL;
  }

  private static byte[] json(
      long number, SequencedMap<String, Value> results, SequencedMap<String, Value> errors) {
    LinkedHashMap<String, Value> line = new LinkedHashMap<>();
    line.put("line", Value.Num.of(number));
    line.put("decisions", new Value.Fields(results));
    if (!errors.isEmpty()) {
      line.put("errors", new Value.Fields(errors));
    }
    return Json.write(new Value.Fields(line));
  }

  private static byte[] plain(
      long number, SequencedMap<String, Value> results, SequencedMap<String, Value> errors) {
    String line = number + "  " + Json.text(new Value.Fields(results));
    return (errors.isEmpty() ? line : line + "  failed: " + Json.text(new Value.Fields(errors)))
        .getBytes(StandardCharsets.UTF_8);
  }
}
