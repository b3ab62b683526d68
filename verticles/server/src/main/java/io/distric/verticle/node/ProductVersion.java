package io.distric.verticle.node;

import java.util.Objects;

/** The version of DistriC that is running. */
public final class ProductVersion {

  private ProductVersion() {}

  /** Returns the version in the manifest of the jar. Classes in folders have no manifest. */
  public static String text() {
    return Objects.requireNonNullElse(
        ProductVersion.class.getPackage().getImplementationVersion(), "2.0.0-dev");
  }
}
