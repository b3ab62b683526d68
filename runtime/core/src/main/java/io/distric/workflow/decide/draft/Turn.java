package io.distric.workflow.decide.draft;

/** When the engine does some work that can wait, such as starting the next element of a loop. */
public enum Turn {
  NOW,
  /** The current log entry has done enough. */
  NEXT_ENTRY,
  /** The partition has no memory for it yet. */
  WHEN_ROOM
}
