package io.distric.backup.store;

import io.distric.backup.store.UnusableObjectException.Reason;
import io.distric.config.BackupConfig;
import io.distric.packages.OptionalPackage;
import io.distric.packages.PackageFaults;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;
import org.jspecify.annotations.Nullable;

/**
 * A folder or a bucket with compressed and encrypted objects. Each object is bound to its name.
 * Thread-safe; all methods block. The messages of exceptions are for the operator.
 */
public final class BackupTarget implements Closeable {

  /** {@code DCB1}. The id of the key and its complement follow, and then the encrypted bytes. */
  private static final int MAGIC = 0x4443_4231;

  private static final int HEADER_BYTES = 12;
  private static final int BUFFER_BYTES = 1 << 16;
  private static final int WITNESSES_MAX = 3;

  private final String address;
  private final ObjectStore store;
  private final BackupKey key;

  /**
   * Creates a target.
   *
   * @param address its name in messages
   */
  public BackupTarget(String address, ObjectStore store, BackupKey key) {
    this.address = address;
    this.store = store;
    this.key = key;
  }

  /** Reads the key and loads the client of {@code backup.target}, without using the store. */
  public static BackupTarget open(BackupConfig config) throws IOException {
    BackupKey key = BackupKey.read(Path.of(config.keyFile()));
    ObjectStore store =
        config.isS3()
            ? openS3(config)
            : new FolderStore(Path.of(config.target()).toAbsolutePath().normalize());
    return new BackupTarget(config.target(), store, key);
  }

  private static ObjectStore openS3(BackupConfig config) throws IOException {
    OptionalPackage s3 = new OptionalPackage("s3", config.packageDir(), "backup.packageDir");
    ClassLoader loader = s3.loader();
    try {
      S3Provider provider = ServiceLoader.load(S3Provider.class, loader).findFirst().orElse(null);
      if (provider == null) {
        throw new IOException(
            ("the target '%s' needs the package for S3, which is missing. Set backup.packageDir to"
                    + " the folder with its jars, see docs/operate/backups.md")
                .formatted(config.target()));
      }
      return provider.open(config.bucket(), config.prefix(), config);
    } catch (ServiceConfigurationError | LinkageError error) {
      throw s3.broken(error);
    }
  }

  /** Stores an object, or replaces it. */
  public void put(String name, byte[] content) throws IOException {
    var _ = put(name, content, content.length, new Buffer(content.length));
  }

  /** Stores the first bytes of an array. Returns the size of the object. */
  int put(String name, byte[] content, int length, Buffer buffer) throws IOException {
    buffer.reset();
    buffer.writeBytes(
        ByteBuffer.allocate(HEADER_BYTES).putInt(MAGIC).putInt(key.id()).putInt(~key.id()).array());
    try (Deflater deflater = new Deflater(Deflater.BEST_SPEED);
        OutputStream out =
            new DeflaterOutputStream(key.encrypting(buffer, name), deflater, BUFFER_BYTES)) {
      out.write(content, 0, length);
    }
    try {
      if (buffer.size() > ObjectStore.OBJECT_BYTES_MAX) {
        throw new IOException("it has more than %d bytes".formatted(ObjectStore.OBJECT_BYTES_MAX));
      }
      store.put(name, buffer.bytes(), buffer.size());
    } catch (IOException | LinkageError failed) {
      throw failure("write", name, failed);
    }
    return buffer.size();
  }

  /**
   * Returns the content of an object. It also counts as damaged if the store reports an error for
   * it twice, and returns another object after each error, as a disk with a bad sector does.
   *
   * @throws UnusableObjectException if it is missing or damaged, or has another key
   */
  public byte[] get(String name) throws IOException {
    byte[] stored = download(name).orElseThrow(() -> missing(name));
    checkHeader(name, ByteBuffer.wrap(stored));
    var encrypted = new ByteArrayInputStream(stored, HEADER_BYTES, stored.length);
    try (InputStream in = key.decrypting(encrypted, name);
        InputStream plain = new InflaterInputStream(new ByteArrayInputStream(in.readAllBytes()))) {
      return plain.readAllBytes();
    } catch (IOException invalid) {
      throw damaged(name, invalid);
    }
  }

  private Optional<byte[]> download(String name) throws IOException {
    for (int attempt = 1; ; attempt++) {
      try {
        return store.get(name);
      } catch (ObjectStore.NoAnswerException | LinkageError failed) {
        throw failure("read", name, failed);
      } catch (IOException failed) {
        IOException failure = failure("read", name, failed);
        if (Thread.currentThread().isInterrupted() || !returnsOtherThan(name)) {
          throw failure;
        }
        if (attempt > 1) {
          throw new UnusableObjectException(
              Reason.DAMAGED, String.valueOf(failure.getMessage()), failed);
        }
      }
    }
  }

  private boolean returnsOtherThan(String name) {
    try {
      // The pieces are needed only if the target has a single backup, or its manifests fail.
      return returnsOneIn(BackupName.MANIFESTS, name) || returnsOneIn(BackupName.OBJECTS, name);
    } catch (IOException _) {
      return false;
    }
  }

  private boolean returnsOneIn(String folder, String except) throws IOException {
    List<String> witnesses = new ArrayList<>();
    store.list(
        folder,
        (name, _) -> {
          if (witnesses.size() < WITNESSES_MAX && !name.equals(except)) {
            witnesses.add(name);
          }
        });
    for (String witness : witnesses) {
      try {
        if (store.get(witness).isPresent()) {
          return true;
        }
      } catch (ObjectStore.NoAnswerException down) {
        throw down;
      } catch (IOException _) {
        // This object can have a bad sector too.
      }
    }
    return false;
  }

  private void checkHeader(String name, ByteBuffer header) throws UnusableObjectException {
    if (header.remaining() < HEADER_BYTES || header.getInt() != MAGIC) {
      throw damaged(name, null);
    }
    int id = header.getInt();
    if (header.getInt() != ~id) {
      throw damaged(name, null);
    }
    if (id != key.id()) {
      throw new UnusableObjectException(
          Reason.OTHER_KEY,
          ("wrong key: '%s' in '%s' is encrypted with the key %s, but '%s' has the key %s. Use the"
                  + " key file of this target; a new key needs a new target")
              .formatted(name, address, BackupKey.idText(id), key.file(), key.idText()),
          null);
    }
  }

  /** Lists the objects in a folder, such as {@code a/b/}, and in its subfolders, in any order. */
  public void list(String folder, ObjectStore.Listing listing) throws IOException {
    try {
      store.list(folder, listing);
    } catch (IOException | LinkageError failed) {
      throw failure("list", folder, failed);
    }
  }

  /** Returns the sorted names of the objects in a folder that has few of them. */
  public List<String> names(String folder) throws IOException {
    List<String> names = new ArrayList<>();
    list(folder, (name, _) -> names.add(name));
    return names.stream().sorted().toList();
  }

  /** Deletes an object, if it exists. */
  public void delete(String name) throws IOException {
    try {
      store.delete(name);
    } catch (IOException | LinkageError failed) {
      throw failure("delete", name, failed);
    }
  }

  String keyId() {
    return key.idText();
  }

  UnusableObjectException missing(String name) {
    return new UnusableObjectException(
        Reason.MISSING, "the object '%s' is missing in '%s'".formatted(name, address), null);
  }

  UnusableObjectException damaged(String name, @Nullable Exception cause) {
    return new UnusableObjectException(
        Reason.DAMAGED,
        "the object '%s' in '%s' is damaged, or was renamed".formatted(name, address),
        cause);
  }

  private IOException failure(String verb, String name, Throwable cause) {
    return new IOException(
        "cannot %s '%s' in '%s': %s".formatted(verb, name, address, PackageFaults.message(cause)),
        cause);
  }

  @Override
  public void close() throws IOException {
    store.close();
  }

  @Override
  public String toString() {
    return address;
  }

  /** Holds an encrypted object. One serves all objects of a backup. */
  static final class Buffer extends ByteArrayOutputStream {

    /** Creates a buffer that need not grow for a content that cannot be compressed. */
    Buffer(int contentBytes) {
      super(contentBytes + contentBytes / 128 + 256);
    }

    byte[] bytes() {
      return buf;
    }
  }
}
