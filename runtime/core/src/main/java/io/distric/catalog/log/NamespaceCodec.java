package io.distric.catalog.log;

import io.distric.access.CopyPosition;
import io.distric.access.NamespaceInfo;
import io.distric.access.NamespaceList;
import io.distric.access.TokenChange.CreateNamespace;
import io.distric.access.TokenChange.DeleteNamespace;
import io.distric.access.TokenChange.LimitNamespace;
import io.distric.access.TokenChange.OfNamespace;
import io.distric.access.TokenChange.PlaceNamespace;
import io.distric.access.TokenChange.RestoreNamespace;
import io.distric.access.TokenChange.SettleNamespace;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Encodes the list of namespaces and its changes, in log entries and snapshots. */
final class NamespaceCodec {

  private static final int CREATE = 1;
  private static final int PLACE = 2;
  private static final int SETTLE = 3;
  private static final int LIMIT = 4;
  private static final int DELETE = 5;
  private static final int RESTORE = 6;

  /** Follows the state if the entry ends with partition fields, which need engine level 10. */
  private static final String WITH_FIELDS = "+";

  /** Follows the state if the entry ends with a number of partitions, which needs level 12. */
  private static final String WITH_COUNT = "#";

  private NamespaceCodec() {}

  static void write(DataOutputStream out, NamespaceList list) throws IOException {
    FieldCodec.writeAll(out, list.byName().values(), NamespaceCodec::writeInfo);
    FieldCodec.writeAll(out, list.copied().entrySet(), NamespaceCodec::writePosition);
    FieldCodec.writeAll(out, list.replaced(), FieldCodec::write);
  }

  static NamespaceList readList(DataInputStream in) throws IOException {
    Map<String, NamespaceInfo> byName = new LinkedHashMap<>();
    FieldCodec.readAll(in, NamespaceCodec::readInfo).forEach(info -> byName.put(info.name(), info));
    Map<String, CopyPosition> copied = new LinkedHashMap<>();
    FieldCodec.readAll(in, NamespaceCodec::readPosition)
        .forEach(position -> copied.put(position.getKey(), position.getValue()));
    return new NamespaceList(byName, copied, Set.copyOf(FieldCodec.readAll(in, FieldCodec::read)));
  }

  static void write(DataOutputStream out, OfNamespace change) throws IOException {
    switch (change) {
      case CreateNamespace create -> {
        out.writeByte(CREATE);
        writeInfo(out, create.info());
      }
      case PlaceNamespace place -> {
        out.writeByte(PLACE);
        FieldCodec.write(out, place.id());
        FieldCodec.writeAll(out, place.coordinators(), FieldCodec::write);
      }
      case SettleNamespace settle -> {
        out.writeByte(SETTLE);
        FieldCodec.write(out, settle.id());
        FieldCodec.writeAll(out, settle.coordinators(), FieldCodec::write);
      }
      case LimitNamespace limit -> {
        out.writeByte(LIMIT);
        FieldCodec.write(out, limit.id());
        out.writeInt(limit.memoryPercent());
        out.writeInt(limit.ratePerSecond());
      }
      case RestoreNamespace restore -> {
        out.writeByte(RESTORE);
        FieldCodec.write(out, restore.id());
        FieldCodec.write(out, restore.restoredId());
        FieldCodec.write(out, restore.coordinator());
      }
      case DeleteNamespace delete -> {
        out.writeByte(DELETE);
        FieldCodec.write(out, delete.id());
      }
    }
  }

  static OfNamespace readChange(DataInputStream in) throws IOException {
    int kind = in.readByte();
    return switch (kind) {
      case CREATE -> new CreateNamespace(readInfo(in));
      case PLACE -> new PlaceNamespace(FieldCodec.read(in), readNodes(in));
      case SETTLE -> new SettleNamespace(FieldCodec.read(in), readNodes(in));
      case LIMIT -> new LimitNamespace(FieldCodec.read(in), in.readInt(), in.readInt());
      case RESTORE ->
          new RestoreNamespace(FieldCodec.read(in), FieldCodec.read(in), FieldCodec.read(in));
      case DELETE -> new DeleteNamespace(FieldCodec.read(in));
      default -> throw new UnknownEntryException("a change of a namespace has the type " + kind);
    };
  }

  private static void writeInfo(DataOutputStream out, NamespaceInfo info) throws IOException {
    FieldCodec.write(out, info.name());
    FieldCodec.write(out, info.id());
    FieldCodec.writeAll(out, info.coordinators(), FieldCodec::write);
    FieldCodec.writeAll(out, info.leaving(), FieldCodec::write);
    boolean hasCount = info.partitions() != NamespaceInfo.AS_CLUSTER;
    String marks = (info.partitionBy().isEmpty() ? "" : WITH_FIELDS) + (hasCount ? WITH_COUNT : "");
    FieldCodec.write(out, info.state().name() + marks);
    out.writeInt(info.memoryPercent());
    out.writeInt(info.ratePerSecond());
    out.writeLong(info.createdAt());
    if (!info.partitionBy().isEmpty()) {
      FieldCodec.writeAll(out, info.partitionBy(), FieldCodec::write);
    }
    if (hasCount) {
      out.writeInt(info.partitions());
    }
  }

  private static NamespaceInfo readInfo(DataInputStream in) throws IOException {
    String name = FieldCodec.read(in);
    String id = FieldCodec.read(in);
    List<String> coordinators = readNodes(in);
    List<String> leaving = readNodes(in);
    String state = FieldCodec.read(in);
    return new NamespaceInfo(
        name,
        id,
        coordinators,
        leaving,
        state(state.replace(WITH_FIELDS, "").replace(WITH_COUNT, "")),
        in.readInt(),
        in.readInt(),
        in.readLong(),
        state.contains(WITH_FIELDS) ? FieldCodec.readAll(in, FieldCodec::read) : List.of(),
        state.endsWith(WITH_COUNT) ? in.readInt() : NamespaceInfo.AS_CLUSTER);
  }

  private static List<String> readNodes(DataInputStream in) throws IOException {
    return FieldCodec.readAll(in, FieldCodec::read);
  }

  private static NamespaceInfo.State state(String name) {
    return Arrays.stream(NamespaceInfo.State.values())
        .filter(state -> state.name().equals(name))
        .findFirst()
        .orElseThrow(() -> new UnknownEntryException("a namespace has the state '" + name + "'"));
  }

  private static void writePosition(DataOutputStream out, Map.Entry<String, CopyPosition> entry)
      throws IOException {
    FieldCodec.write(out, entry.getKey());
    FieldCodec.write(out, entry.getValue().namespace());
    out.writeLong(entry.getValue().number());
    FieldCodec.write(out, entry.getValue().hash());
    out.writeLong(entry.getValue().when());
  }

  private static Map.Entry<String, CopyPosition> readPosition(DataInputStream in)
      throws IOException {
    return Map.entry(
        FieldCodec.read(in),
        new CopyPosition(FieldCodec.read(in), in.readLong(), FieldCodec.read(in), in.readLong()));
  }
}
