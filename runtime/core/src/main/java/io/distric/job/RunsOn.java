package io.distric.job;

/** The kind of thread that runs the rounds of a job. */
public enum RunsOn {

  /** For rounds that are short, or that wait for a log or the network. */
  VIRTUAL_THREAD,

  /**
   * A thread of a pool that all jobs share. For rounds that use the disk, call native code or
   * compute for long: they would hold one of the few carriers of all virtual threads. Also for
   * rounds that must not wait for a carrier.
   */
  PLATFORM_THREAD,

  /** For a watch that reports stalled threads, and so must not wait for a new one. */
  OWN_THREAD
}
