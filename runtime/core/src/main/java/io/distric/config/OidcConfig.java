package io.distric.config;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Single sign-on with a provider of OpenID Connect. Section {@code oidc}.
 *
 * @param issuer URL of the provider, exactly as in the claim {@code iss} of its tokens; empty: no
 *     single sign-on. It needs {@code https}, except on a loopback address
 * @param clientId id under which the console is registered at the provider; empty: the console has
 *     no single sign-on
 * @param clientSecret secret of this client; empty: a public client. Prefer {@code
 *     DISTRIC_OIDC_CLIENT_SECRET_FILE}, which names a file
 * @param name name of the provider on the login page
 * @param scopes scopes that a login requests besides {@code openid}, separated by commas
 * @param audience value of the claim {@code aud} in access tokens for the API; empty: the API
 *     accepts no access tokens. It must differ from {@code oidc.clientId}
 * @param tokenScope scope that access tokens must have; empty: they are refused. With {@code *},
 *     each application that gets a token for the audience has the roles of the person
 * @param personClaim claim of ID tokens that identifies a person, such as {@code oid} for Entra ID.
 *     People must not be able to change its value
 * @param tokenPersonClaim claim of access tokens with the same value as {@code oidc.personClaim},
 *     such as {@code uid} for Okta; empty: access tokens cannot approve proposals or answer {@code
 *     separate} waits
 * @param groupsClaim claim with the groups of a person; dots lead into nested claims, as in {@code
 *     realm_access.roles}
 * @param roles roles of the groups, as {@code ROLE=GROUP} separated by commas: {@code
 *     admin=platform, viewer=staff, finance=accounting}. The group {@code *} has every person and
 *     program that the provider knows. A role in another namespace than {@code default} is written
 *     as {@code NAMESPACE/ROLE}. {@code viewer:hide-data} and {@code operator:hide-data} remove the
 *     right to read data
 * @param authoritiesFile PEM file with the authorities that sign the certificate of the provider;
 *     empty: those of the JDK
 */
public record OidcConfig(
    @Default("") String issuer,
    @Default("") String clientId,
    @Default("") String clientSecret,
    @Default("single sign-on") String name,
    @Default("profile, email") String scopes,
    @Default("") String audience,
    @Default("") String tokenScope,
    @Default("sub") String personClaim,
    @Default("") String tokenPersonClaim,
    @Default("groups") String groupsClaim,
    @Default("") String roles,
    @Default("") String authoritiesFile) {

  private static final Set<String> LOOPBACK = Set.of("localhost", "127.0.0.1", "[::1]");
  private static final Pattern GRANT =
      Pattern.compile(
          "([a-z][a-z0-9-]{0,39}/)?"
              + "([a-z][a-z0-9._-]{0,63}|(viewer|operator):hide-data)\\s*=.+");
  private static final int ROLES_MAX = 32;

  /** A cookie has room for this number of characters of roles, with quotes and commas. */
  private static final int ROLE_CHARS_MAX = ROLES_MAX * (64 + 3);

  private static final String NEEDS_AUDIENCE = "has no effect without oidc.audience";

  /**
   * A role that the members of a group have.
   *
   * @param role a built-in role, or one that users have named, possibly after {@code NAMESPACE/}
   *     and before {@code :hide-data}
   * @param group name of the group; {@code *}: everyone
   */
  public record Grant(String role, String group) {}

  public OidcConfig {
    boolean used = !clientId.isEmpty() || !audience.isEmpty();
    boolean readable = ValueParser.list(roles).stream().allMatch(GRANT.asMatchPredicate());
    new Constraints()
        .require(
            issuer.isEmpty() || (isProtected(issuer) && !issuer.matches(".*[?#].*")),
            "issuer",
            "must be a URL with https and without a query; http is only for a loopback address")
        .require(!used || !issuer.isEmpty(), "issuer", "must name the provider")
        .require(
            used || issuer.isEmpty(),
            "issuer",
            "has no effect without oidc.clientId or oidc.audience; set one of them")
        .require(
            audience.isEmpty() || !audience.equals(clientId),
            "audience",
            "must differ from oidc.clientId, or the API would accept ID tokens")
        .require(tokenScope.matches("[^\\s,]*"), "tokenScope", "must be one scope")
        .require(tokenScope.isEmpty() || !audience.isEmpty(), "tokenScope", NEEDS_AUDIENCE)
        .require(
            tokenPersonClaim.isEmpty() || !audience.isEmpty(), "tokenPersonClaim", NEEDS_AUDIENCE)
        .filled("personClaim", personClaim)
        .filled("name", name)
        .filled("groupsClaim", groupsClaim)
        .require(
            readable && (issuer.isEmpty() || !ValueParser.list(roles).isEmpty()),
            "roles",
            "must list ROLE=GROUP, such as admin=platform, viewer=staff, with roles in lower case;"
                + " only viewer and operator can end with :hide-data")
        .require(
            !readable || rolesOfNamespaceMax(roles) <= ROLES_MAX,
            "roles",
            "can have at most " + ROLES_MAX + " different roles in a namespace")
        .require(
            !readable
                || differentRoles(roles).mapToInt(role -> role.length() + 3).sum()
                    <= ROLE_CHARS_MAX,
            "roles",
            "has more roles than fit into the cookie of a login; use fewer or shorter names")
        .verify();
  }

  /** Returns whether the API has an audience, but no scope for its tokens. */
  public boolean lacksTokenScope() {
    return !audience.isEmpty() && tokenScope.isEmpty();
  }

  /** Returns the entries of {@code roles}. */
  public List<Grant> grants() {
    return grants(roles);
  }

  /** Returns the entries of {@code scopes}. */
  public List<String> scopeNames() {
    return ValueParser.list(scopes);
  }

  /** Returns whether a URL has TLS, or leads to this machine. */
  public static boolean isProtected(String url) {
    String host = host(url);
    return host != null
        && (url.startsWith("https://") || (url.startsWith("http://") && LOOPBACK.contains(host)));
  }

  /** Returns the host of a URL, or null if the URL is invalid. */
  static @Nullable String host(String url) {
    try {
      return new URI(url).getHost();
    } catch (URISyntaxException e) {
      return null;
    }
  }

  private static long rolesOfNamespaceMax(String roles) {
    Map<String, Long> counts =
        differentRoles(roles)
            .collect(
                Collectors.groupingBy(
                    role -> role.substring(0, role.indexOf('/') + 1), Collectors.counting()));
    return counts.values().stream().max(Long::compare).orElse(0L);
  }

  private static Stream<String> differentRoles(String roles) {
    return grants(roles).stream().map(Grant::role).distinct();
  }

  private static List<Grant> grants(String roles) {
    return ValueParser.list(roles).stream()
        .map(entry -> entry.split("=", 2))
        .map(parts -> new Grant(parts[0].strip(), parts[1].strip()))
        .toList();
  }
}
