package io.distric.workflow.state;

import io.distric.command.Command;
import io.distric.command.TaggedFields;
import io.distric.dsl.ast.Options;
import io.distric.workflow.EngineRig;
import io.distric.workflow.TestWorld;
import io.distric.workflow.state.tables.InstanceDisk;
import io.distric.workflow.state.tables.InstanceFiles;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/** An engine with files of its own, whose instances wait for a signal for an hour. */
final class DiskRig implements AutoCloseable {

  static final long HOUR = 3_600_000;
  static final int SEGMENT_BYTES = 16 << 10;

  private static final String WORKFLOW =
      """
      workflow main {
        wait answer: signal("answer") with { timeout: 1h, optional: true }
        task remind: mail.send after answer if answer.status != "completed"
      }
      """;

  final EngineRig rig = new EngineRig();
  final InstanceFiles files;
  final InstanceDisk disk;
  int inputBytes = 1000;
  private int started;

  DiskRig(Path folder, long heapBytesMax) throws IOException {
    files = InstanceFiles.open(folder, SEGMENT_BYTES);
    disk = new InstanceDisk(files, heapBytesMax);
    rig.workflows.putAll(new TestWorld(WORKFLOW).rig.workflows);
    rig.engine = EngineRig.newEngine(rig.language(), disk);
    rig.diskLanguage = null;
  }

  UUID start(String key) {
    return EngineRig.instance(rig.apply(message(key)));
  }

  /** Starts instances with the keys k0, k1 and so on. */
  List<UUID> start(int count) {
    List<UUID> ids = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      ids.add(start("k" + started));
    }
    return ids;
  }

  Command message(String key) {
    TaggedFields fields = TaggedFields.NONE.with(TaggedFields.Field.BUSINESS_KEY, key);
    byte[] input = TestWorld.json("{'text':'" + "x".repeat(inputBytes) + "'}");
    Command.Run run = new Command.Run("rule", "main", 1, input, Options.NONE, fields);
    return EngineRig.message("client", "m" + started++, List.of(run), List.of());
  }

  static Command answer(UUID instance) {
    return new Command.SendSignal(instance, "answer", TestWorld.json("{}"), "ann");
  }

  int onDisk() {
    return rig.engine.memory().instancesOnDisk();
  }

  long heapBytes() {
    return rig.engine.memory().heapBytes();
  }

  List<Path> segments() throws IOException {
    try (Stream<Path> all = Files.list(files.folder)) {
      return all.toList();
    }
  }

  /** Changes a byte in the input of the first record. */
  void damageFirstRecord() throws IOException {
    try (RandomAccessFile file =
        new RandomAccessFile(files.folder.resolve("0.instances").toFile(), "rw")) {
      file.seek(500);
      file.write('y');
    }
  }

  @Override
  public void close() {
    files.close();
  }
}
