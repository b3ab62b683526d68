package io.distric.dsl.read;

import io.distric.dsl.read.mapping.BadCell;
import io.distric.dsl.read.mapping.CellValues.Points;
import java.io.IOException;
import java.util.List;

/** The rows of the file of a lookup table, one after the other. Confined to one thread. */
sealed interface FileRows extends AutoCloseable permits CsvRows, SheetRows {

  /** The cells of the header; none if the file is empty. */
  List<String> columns();

  /** The cells of the next row that is not empty, without empty cells at the end. */
  List<String> next() throws IOException, BadCell;

  /** The number of the last line that was read, starting from 1. */
  int line();

  /** Names a line in a message. */
  String place(int line);

  /** The separator between cells. */
  char separator();

  /** Says which numbers with a point are ambiguous in a cell of the last line. */
  Points points(int column);

  @Override
  void close() throws IOException;
}
