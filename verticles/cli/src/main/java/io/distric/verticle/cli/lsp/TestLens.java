package io.distric.verticle.cli.lsp;

import io.distric.dsl.editor.Symbol;
import io.distric.dsl.editor.TextLines;
import io.distric.verticle.cli.lsp.ViewRequests.TestFailure;
import io.distric.verticle.cli.lsp.ViewRequests.TestResult;
import java.util.ArrayList;
import java.util.List;
import org.eclipse.lsp4j.CodeLens;
import org.eclipse.lsp4j.Command;

/** Shows "Run test" above each test, and runs the test. Stateless. */
final class TestLens {

  /** Command with two arguments: the URI of the document and the name of the test. */
  static final String COMMAND = "distric.runTest";

  private static final int LINES_MAX = 20;

  private TestLens() {}

  /**
   * Result of a test.
   *
   * @param name name of the test
   * @param passed true if the test passed
   * @param text message for the user
   */
  record Result(String name, boolean passed, String text) {}

  /** Returns a lens for each test of a document. */
  static List<CodeLens> of(String uri, List<Symbol> symbols, TextLines lines) {
    return symbols.stream()
        .filter(symbol -> symbol.kind() == Symbol.Kind.TEST && !symbol.name().isEmpty())
        .map(
            symbol ->
                new CodeLens(
                    ProtocolTypes.range(lines, symbol.nameRange()),
                    new Command("Run test", COMMAND, List.of(uri, symbol.name())),
                    null))
        .toList();
  }

  /** Runs a test for an editor without a test view. */
  static Result run(DocumentTests tests, String name) {
    TestResult result = tests.run(List.of(name)).getFirst();
    if (result.status().equals(DocumentTests.ERRORED)) {
      return new Result(name, false, result.failures().getFirst().message());
    }
    List<String> lines = new ArrayList<>();
    lines.add("test '" + name + "' " + result.status());
    result.warnings().forEach(warning -> lines.add("warning: " + warning));
    for (TestFailure failure : result.failures()) {
      int line = failure.range().getStart().getLine() + 1;
      ("line " + line + ": " + failure.message()).lines().forEach(lines::add);
    }
    List<String> shown = lines.subList(0, Math.min(LINES_MAX, lines.size()));
    return new Result(name, result.failures().isEmpty(), String.join("\n", shown));
  }
}
