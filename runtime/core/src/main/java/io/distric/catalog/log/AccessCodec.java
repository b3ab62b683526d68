package io.distric.catalog.log;

import io.distric.access.AccessState;
import io.distric.access.Approvals;
import io.distric.access.AuditArchive;
import io.distric.access.AuditDetails;
import io.distric.access.AuditPage;
import io.distric.access.AuditRecord;
import io.distric.access.Logins;
import io.distric.access.NamespaceList;
import io.distric.access.Revocations;
import io.distric.access.Role;
import io.distric.access.Token;
import io.distric.access.TokenChange;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Encodes access keys and the audit log, in log entries and snapshots. {@link ReviewCodec} encodes
 * the proposals.
 */
final class AccessCodec {

  private static final int NONE = 0;
  private static final int CREATE = 1;
  private static final int REVOKE = 2;
  private static final int USE = 3;
  private static final int END_LOGIN = 4;
  private static final int NAME_PERSON = 5;
  private static final int OF_NAMESPACE = 6;
  private static final int COPY_RECORDS = 7;
  private static final int REVOKE_CERTIFICATES = 8;
  private static final int OPEN_ARCHIVE = 119;
  private static final int DETAILED = 120;
  private static final int ERASE_DETAILS = 121;
  private static final int RETAIN_AUDIT = 122;

  /** Marks a named role, so that it never becomes a built-in role that a later release adds. */
  private static final String NAMED = "+";

  /**
   * Marks the id of a key's namespace among its roles. A release without namespaces refuses the
   * data, instead of using the key for {@code default}.
   */
  private static final String NAMESPACE = "namespace:";

  private AccessCodec() {}

  static void write(DataOutputStream out, AccessState access) throws IOException {
    FieldCodec.writeAll(out, access.tokens().values(), AccessCodec::write);
    FieldCodec.writeAll(out, access.audit(), AccessCodec::write);
  }

  static AccessState readState(DataInputStream in) throws IOException {
    Map<String, Token> tokens = new LinkedHashMap<>();
    FieldCodec.readAll(in, AccessCodec::readToken)
        .forEach(token -> tokens.put(token.hash(), token));
    return new AccessState(
        tokens,
        FieldCodec.readAll(in, AccessCodec::readRecord),
        Approvals.NONE,
        Logins.NONE,
        AuditArchive.CLOSED,
        NamespaceList.NONE,
        Revocations.NONE);
  }

  /** Writes an open archive. */
  static void write(DataOutputStream out, AuditArchive archive) throws IOException {
    FieldCodec.writeAll(out, archive.records(), AccessCodec::write);
  }

  static AuditArchive readArchive(DataInputStream in) throws IOException {
    return new AuditArchive(true, FieldCodec.readAll(in, AccessCodec::readRecord));
  }

  static void writePages(DataOutputStream out, AuditArchive archive) throws IOException {
    out.writeLong(archive.retentionMillis());
    FieldCodec.writeAll(out, archive.pages(), AccessCodec::writePage);
  }

  static AuditArchive readPages(DataInputStream in, AuditArchive archive) throws IOException {
    return archive.withPages(in.readLong(), FieldCodec.readAll(in, AccessCodec::readPage));
  }

  private static void writePage(DataOutputStream out, AuditPage page) throws IOException {
    out.writeLong(page.last());
    out.writeLong(page.oldest());
    out.writeLong(page.newest());
    out.writeInt(page.bytes());
    FieldCodec.write(out, page.packed());
  }

  private static AuditPage readPage(DataInputStream in) throws IOException {
    return new AuditPage(
        in.readLong(), in.readLong(), in.readLong(), in.readInt(), FieldCodec.readBytes(in));
  }

  static void write(DataOutputStream out, TokenChange change) throws IOException {
    switch (change) {
      case TokenChange.None _ -> out.writeByte(NONE);
      case TokenChange.OpenArchive _ -> out.writeByte(OPEN_ARCHIVE);
      case TokenChange.RetainAudit retain -> {
        out.writeByte(RETAIN_AUDIT);
        out.writeLong(retain.millis());
      }
      case TokenChange.Detailed detailed -> {
        out.writeByte(DETAILED);
        write(out, detailed.details());
      }
      case TokenChange.EraseDetails erase -> {
        out.writeByte(ERASE_DETAILS);
        FieldCodec.writeAll(out, erase.numbers(), DataOutputStream::writeLong);
      }
      case TokenChange.OfNamespace ofNamespace -> {
        out.writeByte(OF_NAMESPACE);
        NamespaceCodec.write(out, ofNamespace);
      }
      case TokenChange.CopyRecords copy -> {
        out.writeByte(COPY_RECORDS);
        FieldCodec.write(out, copy.id());
        FieldCodec.write(out, copy.after());
        FieldCodec.writeAll(out, copy.records(), AccessCodec::write);
        FieldCodec.write(out, copy.remark());
      }
      case TokenChange.Create create -> {
        out.writeByte(CREATE);
        write(out, create.token());
      }
      case TokenChange.Revoke revoke -> {
        out.writeByte(REVOKE);
        FieldCodec.write(out, revoke.id());
      }
      case TokenChange.RevokeCertificates revoke -> {
        out.writeByte(REVOKE_CERTIFICATES);
        writeRevocations(out, revoke.added());
      }
      case TokenChange.Use use -> {
        out.writeByte(USE);
        FieldCodec.write(out, use.id());
        out.writeLong(use.when());
      }
      case TokenChange.EndLogin end -> {
        out.writeByte(END_LOGIN);
        LoginCodec.write(out, end.logout());
        out.writeLong(end.when());
      }
      case TokenChange.NamePerson person -> {
        out.writeByte(NAME_PERSON);
        FieldCodec.write(out, person.client());
        FieldCodec.write(out, person.name());
      }
    }
  }

  static TokenChange readChange(DataInputStream in) throws IOException {
    int kind = in.readByte();
    return switch (kind) {
      case NONE -> new TokenChange.None();
      case OPEN_ARCHIVE -> new TokenChange.OpenArchive();
      case RETAIN_AUDIT -> new TokenChange.RetainAudit(in.readLong());
      case DETAILED -> new TokenChange.Detailed(readDetails(in));
      case ERASE_DETAILS ->
          new TokenChange.EraseDetails(FieldCodec.readAll(in, DataInputStream::readLong));
      case OF_NAMESPACE -> NamespaceCodec.readChange(in);
      case COPY_RECORDS ->
          new TokenChange.CopyRecords(
              FieldCodec.read(in),
              FieldCodec.read(in),
              FieldCodec.readAll(in, AccessCodec::readRecord),
              FieldCodec.read(in));
      case CREATE -> new TokenChange.Create(readToken(in));
      case REVOKE -> new TokenChange.Revoke(FieldCodec.read(in));
      case REVOKE_CERTIFICATES -> new TokenChange.RevokeCertificates(readRevocations(in));
      case USE -> new TokenChange.Use(FieldCodec.read(in), in.readLong());
      case END_LOGIN -> new TokenChange.EndLogin(LoginCodec.readLogout(in), in.readLong());
      case NAME_PERSON -> new TokenChange.NamePerson(FieldCodec.read(in), FieldCodec.read(in));
      default -> throw new UnknownEntryException("a change of access keys has the type " + kind);
    };
  }

  private static void write(DataOutputStream out, Token token) throws IOException {
    FieldCodec.write(out, token.id());
    FieldCodec.write(out, token.client());
    Stream<String> named = token.namedRoles().stream().sorted().map(role -> NAMED + role);
    List<String> roles =
        Stream.concat(token.roles().stream().sorted().map(Role::word), named).toList();
    List<String> words = new ArrayList<>(roles);
    words.addAll(ScopeWords.of(token.scope()));
    if (!token.namespaceId().isEmpty()) {
      words.add(NAMESPACE + token.namespaceId());
    }
    FieldCodec.writeAll(out, words, FieldCodec::write);
    FieldCodec.write(out, token.hash());
    out.writeLong(token.createdAt());
    FieldCodec.write(out, token.createdBy());
    out.writeLong(token.expiresAt());
    out.writeLong(token.usedAt());
  }

  private static Token readToken(DataInputStream in) throws IOException {
    String id = FieldCodec.read(in);
    String client = FieldCodec.read(in);
    Set<Role> roles = EnumSet.noneOf(Role.class);
    Set<String> named = new HashSet<>();
    List<String> words = FieldCodec.readAll(in, FieldCodec::read);
    String namespaceId = "";
    for (String word : words) {
      if (word.startsWith(NAMED)) {
        named.add(word.substring(NAMED.length()));
      } else if (word.startsWith(NAMESPACE)) {
        namespaceId = word.substring(NAMESPACE.length());
      } else if (!ScopeWords.includes(word)) {
        roles.add(
            Role.find(word)
                .orElseThrow(
                    () -> new UnknownEntryException("an access key has the role '" + word + "'")));
      }
    }
    return new Token(
        id,
        client,
        roles,
        FieldCodec.read(in),
        in.readLong(),
        FieldCodec.read(in),
        in.readLong(),
        in.readLong(),
        named,
        ScopeWords.read(words),
        namespaceId);
  }

  static void writeRevocations(DataOutputStream out, Revocations revocations) throws IOException {
    out.writeInt(revocations.until().size());
    for (Map.Entry<String, Long> each : revocations.until().entrySet()) {
      FieldCodec.write(out, each.getKey());
      out.writeLong(each.getValue());
    }
  }

  static Revocations readRevocations(DataInputStream in) throws IOException {
    Map<String, Long> until = new LinkedHashMap<>();
    for (int left = in.readInt(); left > 0; left--) {
      until.put(FieldCodec.read(in), in.readLong());
    }
    return new Revocations(until);
  }

  /** Writes the details of records, with their numbers. */
  static void writeDetails(DataOutputStream out, List<AuditRecord> records) throws IOException {
    out.writeInt(records.size());
    for (AuditRecord record : records) {
      out.writeLong(record.number());
      write(out, record.details());
    }
  }

  static Map<Long, AuditDetails> readAllDetails(DataInputStream in) throws IOException {
    Map<Long, AuditDetails> details = new LinkedHashMap<>();
    for (int left = in.readInt(); left > 0; left--) {
      details.put(in.readLong(), readDetails(in));
    }
    return details;
  }

  private static void write(DataOutputStream out, AuditDetails details) throws IOException {
    FieldCodec.write(out, details.salt());
    FieldCodec.write(out, details.text());
  }

  private static AuditDetails readDetails(DataInputStream in) throws IOException {
    return new AuditDetails(FieldCodec.read(in), FieldCodec.read(in));
  }

  /** Leaves out the details, so that the cluster's copy of a namespace's record never has them. */
  private static void write(DataOutputStream out, AuditRecord record) throws IOException {
    out.writeLong(record.number());
    out.writeLong(record.version());
    FieldCodec.write(out, record.root());
    out.writeLong(record.when());
    FieldCodec.write(out, record.who());
    FieldCodec.write(out, record.what());
    FieldCodec.write(out, record.from());
    FieldCodec.write(out, record.previous());
    FieldCodec.write(out, record.hash());
  }

  private static AuditRecord readRecord(DataInputStream in) throws IOException {
    return new AuditRecord(
        in.readLong(),
        in.readLong(),
        FieldCodec.read(in),
        in.readLong(),
        FieldCodec.read(in),
        FieldCodec.read(in),
        FieldCodec.read(in),
        FieldCodec.read(in),
        FieldCodec.read(in));
  }
}
