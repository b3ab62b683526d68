/** Shows the progress of the tests in a build. It runs in the JVM of Maven, on Java 17. */
package io.distric.qa.progress;
