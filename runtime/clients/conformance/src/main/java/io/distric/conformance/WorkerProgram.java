package io.distric.conformance;

import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * A program under test.
 *
 * @param name a word of lower-case letters, for the names of its workers and files
 * @param variables translates the variables of the contract for a program that has other ones
 */
record WorkerProgram(
    String name, List<String> command, UnaryOperator<Map<String, String>> variables) {

  WorkerProgram(String name, List<String> command) {
    this(name, List.copyOf(command), UnaryOperator.identity());
  }
}
