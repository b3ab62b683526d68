package io.distric.verticle.cli.load;

/**
 * When a request was sent, by {@link System#nanoTime}.
 *
 * @param planned the time that follows from the rate
 * @param actual is later if no connection was free
 */
record SendTime(long planned, long actual) {}
