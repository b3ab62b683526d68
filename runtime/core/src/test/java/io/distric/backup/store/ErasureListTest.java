package io.distric.backup.store;

import static io.distric.backup.store.TargetRig.at;
import static io.distric.backup.store.TargetRig.check;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.distric.backup.store.BackupList.Damage;
import io.distric.backup.store.BackupList.State;
import io.distric.command.Erasure;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ErasureListTest {

  private static final Erasure ERASURE =
      Erasure.of("e-1", Erasure.Kind.LABEL, "customer", "c-7", "key", 1);
  private static final byte[] IDS = {1, 2, 3, 4, 5, 6, 7, 8};

  @TempDir private Path dir;
  private TargetRig rig;
  private ErasureList list;
  private ClusterBackups restored;

  @BeforeEach
  void backUpTwoClustersWithOneOrigin() throws Exception {
    rig = new TargetRig(dir);
    restored = new ClusterBackups(rig.target, "b");
    backUp(rig.backups, 0, "shop");
    backUp(restored, 1, "shop");
    list = new ErasureList(rig.target, "shop");
    list.add(ERASURE);
    list.addFound("e-1.01", new byte[0]);
    list.addFound("e-1.02", IDS);
  }

  @Test
  void shouldShowTheFindingOfOneClusterInTheBackupsOfAnother() throws IOException {
    rig.flip("erasures/shop/e-1");

    check(restored, 1);

    BackupList lost = BackupList.of(rig.target).only(it -> it.cluster().equals("a"));
    assertEquals(Damage.ERASURE, lost.rows().getFirst().damage());
  }

  @Test
  void shouldNoteWhatARestoreFinds() throws IOException {
    rig.flip("erasures/shop/e-1");

    assertThrows(UnusableObjectException.class, () -> list.read(_ -> true));

    assertEquals(List.of(State.DAMAGED, State.DAMAGED), rig.states());
    rig.flip("erasures/shop/e-1");
    ErasureList.verify(rig.target, Set.of("shop"));
    assertEquals(List.of(State.GOOD, State.GOOD), rig.states());
  }

  @Test
  void shouldReportOnlyTheErasuresOfItsOwnNamespaces() throws Exception {
    // given
    ClusterBackups unrelated = new ClusterBackups(rig.target, "c");
    backUp(unrelated, 2, "bank");
    rig.flip("erasures/shop/e-1");

    // when
    check(unrelated, 2);

    // then
    assertEquals(List.of(), ReadBack.damaged(unrelated));
    assertEquals(List.of(State.GOOD, State.DAMAGED, State.DAMAGED), rig.states());
  }

  @Test
  void shouldMendTheEntryAndAnEarlierVersionOfItsIds() throws IOException {
    // given
    List<String> damaged = List.of("erased-ids/shop/e-1.01", "erasures/shop/e-1");
    damaged.forEach(rig::flip);
    check(restored, 1);
    assertEquals(damaged, ReadBack.damaged(restored));

    // when
    assertEquals(damaged, list.mend(List.of(ERASURE), _ -> Optional.of(IDS)));

    // then
    assertArrayEquals(IDS, list.readFound("e-1.01"));
    assertEquals(1, list.read(_ -> true).size());
    assertEquals(List.of(), ReadBack.damaged(restored));
  }

  @Test
  void shouldKeepTheNotesOfWhatItCannotWrite() throws IOException {
    // given: the cluster has dropped the ids, and the store locks the entry
    List<String> damaged = List.of("erased-ids/shop/e-1.02", "erasures/shop/e-1");
    damaged.forEach(rig::flip);
    check(restored, 1);
    BackupTarget locked = rig.failing("put erasures/", new IOException("it is locked")).target();

    // when
    var mended = new ErasureList(locked, "shop").mend(List.of(ERASURE), _ -> Optional.empty());

    // then
    assertEquals(List.of(), mended);
    assertEquals(damaged, ReadBack.damaged(restored));
  }

  @Test
  void shouldNotReplaceTheEntryOfAClusterWithAnotherKey() throws IOException {
    BackupKey key = BackupKey.create(dir.resolve("other.key"));
    BackupTarget other = new BackupTarget("store", new MemoryStore(rig.objects, (_, _) -> {}), key);
    new ErasureList(other, "shop").add(ERASURE);
    check(restored, 1);

    assertEquals(List.of(), list.mend(List.of(ERASURE), _ -> Optional.of(IDS)));

    assertEquals(1, new ErasureList(other, "shop").read(_ -> true).size());
  }

  @Test
  void shouldMissAnEntryWhoseIdsAreLeft() throws IOException {
    assertEquals(Set.of(), list.lost());

    rig.objects.remove("erasures/shop/e-1");

    assertEquals(Set.of("e-1"), list.lost());
  }

  private static void backUp(ClusterBackups cluster, int minute, String origin) throws Exception {
    cluster.write(
        at(minute),
        () -> {},
        upload -> upload.part(TargetRig.info(at(minute), "").withOrigin(origin)));
  }
}
