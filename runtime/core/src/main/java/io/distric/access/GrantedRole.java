package io.distric.access;

import io.distric.dsl.ast.RoleNames;

/**
 * A role that the settings give to people or certificates: {@code ROLE} in the namespace {@code
 * default}, or {@code NAMESPACE/ROLE}. The name of a role cannot contain a slash.
 *
 * @param hidesData whether the role is followed by {@code :hide-data}, which removes the right to
 *     read data in the namespace
 */
public record GrantedRole(String namespace, String role, boolean hidesData) {

  private static final String HIDE_DATA = ":hide-data";

  /** Splits a text without checking it. */
  public static GrantedRole of(String text) {
    boolean hidesData = text.endsWith(HIDE_DATA);
    String name = hidesData ? text.substring(0, text.length() - HIDE_DATA.length()) : text;
    int slash = name.indexOf('/');
    return slash < 0
        ? new GrantedRole(NamespaceInfo.DEFAULT, name, hidesData)
        : new GrantedRole(name.substring(0, slash), name.substring(slash + 1), hidesData);
  }

  /** Returns whether both names have a valid form, and the role can have its option. */
  public boolean isValid() {
    return NamespaceInfo.isName(namespace)
        && RoleNames.isValid(role)
        && (!hidesData || Role.find(role).filter(Role.WITHOUT_DATA::contains).isPresent());
  }

  /** Returns whether the role counts in {@code default}. */
  public boolean isOfDefault() {
    return namespace.equals(NamespaceInfo.DEFAULT);
  }

  /** Returns the role as the settings have it. */
  public String word() {
    return (isOfDefault() ? role : namespace + "/" + role) + (hidesData ? HIDE_DATA : "");
  }
}
