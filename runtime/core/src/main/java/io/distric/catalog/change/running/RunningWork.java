package io.distric.catalog.change.running;

import io.distric.catalog.item.RefusedException;
import io.distric.workflow.state.views.OpenVersion;
import java.util.List;

/**
 * The work that depends on the catalog, as this node knows it. The methods block. They throw a
 * {@link RefusedException} with a delay while the node does not have the state.
 */
public interface RunningWork {

  /** Nothing runs. */
  RunningWork NONE =
      new RunningWork() {
        @Override
        public List<OpenVersion> versions() {
          return List.of();
        }

        @Override
        public long usedKeys(String workflow) {
          return 0;
        }

        @Override
        public long lastTime(String schedule) {
          return 0;
        }

        @Override
        public long keys(long window) {
          return 0;
        }

        @Override
        public long rows(String table) {
          return 0;
        }
      };

  /** Returns the versions of workflows that have open instances or dead letters. */
  List<OpenVersion> versions() throws RefusedException;

  /** Returns the number of keys that the ended instances of a workflow keep for {@code once}. */
  long usedKeys(String workflow) throws RefusedException;

  /**
   * Returns the last planned time that a schedule has run or skipped, in milliseconds since the
   * epoch; 0 if there is none.
   */
  long lastTime(String schedule) throws RefusedException;

  /** Returns the number of keys that the window with a stored id has counted. */
  long keys(long window) throws RefusedException;

  /** Returns the number of rows of a live table. */
  long rows(String table) throws RefusedException;
}
