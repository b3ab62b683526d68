package io.distric.facts;

import java.util.List;

/** The result of a {@link FactsCommand}. Only the node that has sent the command gets it. */
public sealed interface FactsOutcome {

  /** The command was applied. */
  record Done() implements FactsOutcome {}

  /**
   * A {@link TableCommand} was applied.
   *
   * @param rows the number of rows in the table, or in the load
   */
  record Rows(int rows) implements FactsOutcome {}

  /**
   * Rows were refused, because they exceed {@link FactsLimits#tableBytes}.
   *
   * @param loads the unfinished loads, the largest first
   */
  record TablesFull(List<OpenLoad> loads) implements FactsOutcome {}

  /**
   * An unfinished load.
   *
   * @param millisLeft time after which it is dropped, unless it gets another part
   */
  record OpenLoad(String table, String id, long bytes, long millisLeft) {}

  /**
   * A change was refused because of its {@link RowCondition}.
   *
   * @param state completes a sentence whose subject is the table
   */
  record RowDiffers(String state) implements FactsOutcome {}

  /** A row was refused, because its range overlaps another one. Both keys are as stored. */
  record Overlap(String key, String other) implements FactsOutcome {}

  /** A load was not finished, because it has another number of rows than expected. */
  record LoadDiffers(int rows) implements FactsOutcome {}

  /** A command was refused, because its load is finished. */
  record LoadFinished() implements FactsOutcome {}

  /** A part of a fill, or its end, was applied. The counts include the earlier parts. */
  record Filled(FillCounts counts, Coverage window) implements FactsOutcome {}

  /** A part of a fill, or its end, was refused. */
  enum FillRefused implements FactsOutcome {
    /** The window counted messages before its beginning was recorded. */
    BEGINNING_UNKNOWN,
    /** The fill has no messages. */
    EMPTY,
    /** All messages violate their schema. */
    ALL_INVALID,
    /** No message has entered the window. */
    NONE_COUNTED,
    /** The fill is finished already. */
    FINISHED,
    /** Earlier parts are missing or were dropped. */
    INTERRUPTED,
    /** The fill was dropped, because it exceeds {@link FactsLimits#windowBytes}. */
    NO_ROOM
  }

  /**
   * The result of {@link FactsCommand.Maintain}.
   *
   * @param complete false if more data has expired than one command frees
   */
  record Maintained(boolean complete) implements FactsOutcome {}

  /**
   * The result of {@link FactsCommand.Count}.
   *
   * @param messages one result for each message
   */
  record Counted(List<WindowValues> messages) implements FactsOutcome {}

  /** The result of a {@link FactsCommand.Count} of an older release, with too many values. */
  record CountedWithoutValues() implements FactsOutcome {}
}
