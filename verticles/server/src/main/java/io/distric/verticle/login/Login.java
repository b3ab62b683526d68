package io.distric.verticle.login;

import io.distric.access.Client;
import io.distric.access.Logins.Logout;

/**
 * A login of the console. Times are milliseconds since the epoch.
 *
 * @param token shows that a request comes from the console, because other sites cannot read it
 */
record Login(String id, String token, Client client, long beganAt, long expiresAt) {

  Logout logout() {
    return Logout.of(client, id, beganAt, expiresAt);
  }
}
