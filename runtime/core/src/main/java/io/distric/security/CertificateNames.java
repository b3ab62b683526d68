package io.distric.security;

import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;

/** Compares the names in a certificate with the names in the configuration. */
final class CertificateNames {

  private static final int DNS_NAME = 2;
  private static final int URI = 6;

  private CertificateNames() {}

  /** The DNS names and URIs of a certificate; if it has none, its common name. */
  static List<String> of(X509Certificate certificate) {
    List<String> names = new ArrayList<>();
    try {
      Collection<List<?>> alternatives = certificate.getSubjectAlternativeNames();
      for (List<?> name : alternatives == null ? List.<List<?>>of() : alternatives) {
        if (name.getFirst().equals(DNS_NAME) || name.getFirst().equals(URI)) {
          names.add(name.get(1).toString());
        }
      }
      if (names.isEmpty()) {
        for (Rdn part : new LdapName(certificate.getSubjectX500Principal().getName()).getRdns()) {
          if (part.getType().equalsIgnoreCase("CN")) {
            names.add(part.getValue().toString());
          }
        }
      }
    } catch (CertificateParsingException | InvalidNameException damaged) {
      return List.of();
    }
    return names;
  }

  static boolean isAgent(List<String> names) {
    return names.stream().anyMatch(AgentIdentity::isUri);
  }

  /**
   * Whether one of the names matches one of the patterns. Those of an agent match none, so that a
   * wide pattern cannot give it another role.
   *
   * @param patterns names with {@code *} as a wildcard
   */
  static boolean match(List<String> patterns, List<String> names) {
    for (String pattern : patterns) {
      for (String name : names) {
        if (matches(pattern.toLowerCase(Locale.ROOT), name.toLowerCase(Locale.ROOT))) {
          return !isAgent(names);
        }
      }
    }
    return false;
  }

  private static boolean matches(String pattern, String name) {
    int star = pattern.indexOf('*');
    if (star < 0) {
      return pattern.equals(name);
    }
    String end = pattern.substring(star + 1);
    return name.length() >= star + end.length()
        && name.startsWith(pattern.substring(0, star))
        && name.endsWith(end);
  }
}
