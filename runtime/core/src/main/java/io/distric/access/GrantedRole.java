package io.distric.access;

import io.distric.dsl.ast.RoleNames;

/**
 * A role that the settings give to people or certificates: {@code ROLE} in the namespace {@code
 * default}, or {@code NAMESPACE/ROLE}. The name of a role cannot contain a slash.
 */
public record GrantedRole(String namespace, String role) {

  /** Splits a text without checking it. */
  public static GrantedRole of(String text) {
    int slash = text.indexOf('/');
    return slash < 0
        ? new GrantedRole(NamespaceInfo.DEFAULT, text)
        : new GrantedRole(text.substring(0, slash), text.substring(slash + 1));
  }

  /** Returns whether both names have a valid form. */
  public boolean isValid() {
    return NamespaceInfo.isName(namespace) && RoleNames.isValid(role);
  }

  /** Returns whether the role counts in {@code default}. */
  public boolean isOfDefault() {
    return namespace.equals(NamespaceInfo.DEFAULT);
  }

  /** Returns the role as the settings have it. */
  public String word() {
    return isOfDefault() ? role : namespace + "/" + role;
  }
}
