/** The conformance suite: it checks a worker with real coordinators and a proxy between them. */
@NullMarked
package io.distric.conformance;

import org.jspecify.annotations.NullMarked;
