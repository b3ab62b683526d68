package io.distric.verticle.cli.session;

import java.io.BufferedReader;
import java.io.Console;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStreamWriter;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * Standard input and output of a command.
 *
 * @param in standard input
 * @param out results
 * @param err errors and progress
 * @param interactive true if {@code out} is a terminal, not a file or pipe
 */
public record Terminal(InputStream in, PrintStream out, PrintStream err, boolean interactive) {

  /** Returns the terminal of this process. */
  public static Terminal system() {
    boolean interactive =
        Optional.ofNullable(System.console()).map(Console::isTerminal).orElse(false);
    return new Terminal(System.in, System.out, System.err, interactive);
  }

  public void print(String line) {
    out.println(line);
    out.flush();
  }

  public static PrintWriter writer(PrintStream stream) {
    return new PrintWriter(new OutputStreamWriter(stream, stream.charset()), true);
  }

  /** Asks a question. Returns false unless the answer is yes. */
  public boolean agrees(String question) throws IOException {
    err.print(question + " [yes/no] ");
    err.flush();
    String answer =
        new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8)).readLine();
    return answer != null && answer.strip().matches("(?i)y|yes");
  }

  public void printError(String line) {
    err.println("distric: " + line);
    err.flush();
  }
}
