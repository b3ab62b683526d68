package io.distric.verticle.bulk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class PendingUndosTest {

  private final PendingUndos undos = new PendingUndos();

  @Test
  void shouldOnlyCountTheInstancesThatDoNotFitIntoAValue() {
    // given
    for (int i = 0; i < PendingUndos.FOLLOWED_MAX + 10; i++) {
      undos.add(new UUID(-1, i));
    }
    undos.setAllCancelled();

    // when
    undos.remove(Set.of(new UUID(-1, 0)));

    // then
    byte[] stored = Objects.requireNonNull(undos.toBytes());
    PendingUndos read = PendingUndos.read(stored);
    assertTrue(stored.length <= 64 << 10);
    assertTrue(read.isAllCancelled());
    assertEquals(PendingUndos.FOLLOWED_MAX + 9, read.count());
    assertEquals(PendingUndos.FOLLOWED_MAX, read.followed().size());
  }

  @Test
  void shouldKeepNoIdsAfterTheEndOfItsAction() {
    // given
    assertNull(undos.toBytes());
    undos.add(new UUID(1, 1));

    // when
    undos.stopFollowing();

    // then
    assertEquals(List.of(), undos.followed());
    assertEquals(1, PendingUndos.read(undos.toBytes()).count());
  }
}
