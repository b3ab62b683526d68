package io.distric.dsl.task;

import static io.distric.dsl.task.TaskDescription.Origin.COORDINATOR;
import static io.distric.dsl.task.TaskDescription.Shape.ANY;
import static io.distric.dsl.task.TaskDescription.Shape.MAP;
import static io.distric.dsl.task.TaskDescription.Shape.TEXT;

import java.util.List;

/** Describes the tasks that read and change live tables. */
final class TableDescriptions {

  private static final String KEY = "a text or a number; a list of them for several key columns";

  private TableDescriptions() {}

  static List<TaskDescription> all() {
    return List.of(
        TaskDescription.of(TaskDescriptions.TABLE_GET, COORDINATOR, "Reads a row of a live table.")
            .required("table", TEXT, "name of the table")
            .required("key", ANY, KEY + ". For a table with `by`, the value to search for")
            .result("found", TaskDescription.Shape.BOOLEAN, "whether the table has such a row")
            .result(
                "row", MAP, "its cells, including those of the key; missing if there is no row"),
        TaskDescription.of(
                TaskDescriptions.TABLE_PUT, COORDINATOR, "Adds or replaces a row of a live table.")
            .required("table", TEXT, "name of the table")
            .required("key", ANY, KEY)
            .optional("row", MAP, "none", "the other cells of the row")
            .optional("ttl", ANY, "none", "the row expires after this time, such as `30d`"),
        TaskDescription.of(
                TaskDescriptions.TABLE_DELETE,
                COORDINATOR,
                "Deletes a row of a live table, if it exists.")
            .required("table", TEXT, "name of the table")
            .required("key", ANY, KEY));
  }
}
