package io.distric.packages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import org.junit.jupiter.api.Test;

/** The modules of the packages have the tests with real jars. */
final class PackageFaultTest {

  private static final OptionalPackage KAFKA =
      new OptionalPackage("kafka", "/opt/kafka", "kafka.packageDir");

  @Test
  void shouldNameThePackageItsFolderAndTheClass() {
    // given
    Throwable error = new IllegalStateException("wrapper", new NoClassDefFoundError("a/Codec"));

    // when
    String text = KAFKA.broken(error).getMessage();

    // then
    assertEquals(
        "the package 'kafka' in the folder '/opt/kafka' (kafka.packageDir) cannot load its classes:"
            + " java.lang.NoClassDefFoundError: a/Codec",
        text.substring(0, text.indexOf(". To repair this, ")));
  }

  @Test
  void shouldAskForASystemLibraryIfNativeCodeFails() {
    PackageFault fault = PackageFault.of(KAFKA, new UnsatisfiedLinkError("libz.so"));

    assertTrue(fault.what().endsWith("libz.so"), fault::what);
    assertTrue(fault.advice().startsWith("install the system library"), fault::advice);
  }

  @Test
  void shouldHideTheMessageOfAFailedInitializer() {
    // given
    Throwable cause = new IllegalArgumentException("password=secret");
    cause.setStackTrace(
        new StackTraceElement[] {new StackTraceElement("a.Login", "<clinit>", null, 1)});

    // when
    String text = PackageFault.of(KAFKA, new ExceptionInInitializerError(cause)).toString();

    // then
    assertTrue(text.contains("java.lang.IllegalArgumentException in a.Login"), text);
    assertFalse(text.contains("secret"), text);
  }

  @Test
  void shouldBlameNoPackageForOtherErrors() {
    // given
    Throwable ordinary = new IOException("no answer");
    ordinary.setStackTrace(
        new StackTraceElement[] {
          new StackTraceElement(PackageFaults.watch(KAFKA), null, null, "a.Client", "get", null, 1)
        });

    // when
    String ofPackage = PackageFaults.message(ordinary);
    String ofNode = PackageFaults.message(new NoClassDefFoundError("a/Node"));

    // then
    assertEquals("no answer", ofPackage);
    assertEquals("a/Node", ofNode);
    assertFalse(PackageFaults.checks().containsKey("package-kafka"));
  }
}
