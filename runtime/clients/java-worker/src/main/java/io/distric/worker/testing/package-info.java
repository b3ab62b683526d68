/** For the tests of applications: a context for calling a task directly, and a real node. */
@NullMarked
package io.distric.worker.testing;

import org.jspecify.annotations.NullMarked;
