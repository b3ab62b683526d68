package io.distric.dsl.trees;

import io.distric.dsl.value.Json;
import io.distric.dsl.value.Value;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/**
 * Measures the CPU time of one prediction. Start {@code main} with the test class path, a model
 * that {@code scripts/model-check} has written, and the file with its rows.
 */
final class ModelBenchmark {

  private static final int ROUNDS = 15;

  private ModelBenchmark() {}

  /** Runs the benchmark and prints the result. */
  public static void main(String[] arguments) throws IOException {
    TreeModel model = TreeModel.read(Files.readString(Path.of(arguments[0])));
    List<double[]> rows =
        Files.readAllLines(Path.of(arguments[1])).stream().map(row -> inputs(model, row)).toList();
    double[] micros = new double[ROUNDS];
    double sum = 0;
    for (int round = 0; round < ROUNDS; round++) {
      long start = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
      for (double[] row : rows) {
        sum += model.predict(row);
      }
      long nanos = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - start;
      micros[round] = nanos / 1e3 / rows.size();
    }
    Arrays.sort(micros);
    System.out.printf(
        "%.1f µs for a row (%.1f to %.1f); mean score %.6f%n",
        micros[ROUNDS / 2], micros[0], micros[ROUNDS - 1], sum / ROUNDS / rows.size());
  }

  static double[] inputs(TreeModel model, String row) {
    Value.Fields message = (Value.Fields) Json.trusted(row.getBytes(StandardCharsets.UTF_8));
    double[] inputs = new double[model.inputCount()];
    Arrays.setAll(
        inputs,
        i ->
            switch (message.fields().get(model.inputs().get(i))) {
              case Value.Text text -> model.category(i, text.value());
              case Value.Num number when model.hasCategoryNames(i) ->
                  model.category(i, number.value().toPlainString());
              case Value.Num number -> number.value().doubleValue();
              case null, default -> Double.NaN;
            });
    return inputs;
  }
}
