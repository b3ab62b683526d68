package io.distric.conformance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;

final class MainTest {

  private final StringWriter output = new StringWriter();

  @Test
  void shouldListEachCaseOnALine() {
    // when
    int code = run("--list");

    // then
    assertEquals(0, code);
    assertEquals(
        Suite.CASES.stream().map(Case::name).distinct().toList(),
        output.toString().lines().map(line -> line.substring(0, line.indexOf(' '))).toList());
  }

  @Test
  void shouldNameTheCasesIfOneIsUnknown() {
    // when
    int code = run("--case", "numbers,nothing", "./worker");

    // then
    assertEquals(2, code);
    assertTrue(
        output.toString().startsWith("there is no case 'nothing'; the cases are crash, versions"),
        output::toString);
  }

  @Test
  void shouldAskForACommand() {
    // when
    int code = run();

    // then
    assertEquals(2, code);
    assertTrue(output.toString().startsWith("give the command"), output::toString);
  }

  private int run(String... arguments) {
    PrintWriter writer = new PrintWriter(output, true);
    return Main.line().setOut(writer).setErr(writer).execute(arguments);
  }
}
