package io.distric.command;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Stores the roles that a client had when it sent a signal or a message. */
public final class SenderRoles {

  /**
   * Marks a sender whose access token lacks the claim that identifies a person. The same person can
   * have another client name in a login. Users cannot name this role.
   */
  public static final String UNIDENTIFIED = "?unidentified";

  /** Consecutive messages mostly have the same roles, and each is read several times. */
  private static volatile Parsed last = new Parsed("", List.of());

  private record Parsed(String text, List<String> roles) {}

  private SenderRoles() {}

  /** Returns roles as users see them: without {@link #UNIDENTIFIED}. */
  public static List<String> shown(List<String> roles) {
    List<String> shown = new ArrayList<>(roles);
    shown.removeIf(UNIDENTIFIED::equals);
    return List.copyOf(shown);
  }

  /** Returns the text for {@link TaggedFields.Field#ROLES}; null if there is no role. */
  public static @Nullable String toText(List<String> roles) {
    return roles.isEmpty() ? null : String.join(",", roles);
  }

  /** Returns the fields of a command with the roles of its sender. */
  public static TaggedFields addTo(TaggedFields fields, List<String> roles) {
    return fields.with(TaggedFields.Field.ROLES, toText(roles));
  }

  /** Returns the roles in the fields of a command. */
  public static List<String> of(TaggedFields fields) {
    String text = fields.textOrEmpty(TaggedFields.Field.ROLES);
    if (text.indexOf(',') < 0) {
      return text.isEmpty() ? List.of() : List.of(text);
    }
    Parsed parsed = last;
    if (!parsed.text.equals(text)) {
      parsed = new Parsed(text, List.of(text.split(",", -1)));
      last = parsed;
    }
    return parsed.roles;
  }
}
