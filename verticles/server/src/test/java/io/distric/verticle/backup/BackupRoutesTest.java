package io.distric.verticle.backup;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.access.Client;
import io.distric.access.Role;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class BackupRoutesTest {

  @Test
  void shouldAdmitAnAdminOfTheClusterDuringTheBackupOfANamespace() {
    // given
    BackupRoutes routes = new BackupRoutes((_, _) -> {}, _ -> Optional.empty());
    Client team = Client.person("ann", "Ann", List.of("pay/admin"), "").in("pay");
    Client operator = new Client("ops", Set.of(Role.ADMIN)).in("pay");

    // when
    assertTrue(routes.permitOf(team).tryAcquire());

    // then
    assertFalse(routes.permitOf(team).tryAcquire());
    assertTrue(routes.permitOf(operator).tryAcquire());
    assertFalse(routes.permitOf(operator).tryAcquire());
  }
}
