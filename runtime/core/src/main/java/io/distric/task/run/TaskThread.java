package io.distric.task.run;

/** Where a worker runs the attempts of a task type. */
public enum TaskThread {

  /** On the worker's event loop: built-in tasks that take a few microseconds. */
  EVENT_LOOP,

  /** On a virtual thread: built-in tasks that only wait. They need no slot. */
  WAITING,

  /**
   * On a virtual thread: built-in tasks that wait for other systems. A {@link BegunAttempt} can end
   * without one.
   */
  VIRTUAL,

  /**
   * On a platform thread: plugins. The operating system shares the processors between them and the
   * node, even if a plugin never blocks. Virtual threads would not: a few endless loops would stop
   * all others.
   */
  PLATFORM
}
