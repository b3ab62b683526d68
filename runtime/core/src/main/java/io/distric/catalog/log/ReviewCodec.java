package io.distric.catalog.log;

import io.distric.access.Approvals;
import io.distric.access.Proposal;
import io.distric.access.Proposal.Decision;
import io.distric.access.Proposal.Kind;
import io.distric.access.Proposal.Status;
import io.distric.access.ReviewStep;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;

/** Encodes proposals and the steps of their review, in log entries and snapshots. */
final class ReviewCodec {

  private static final int REQUIRE = 1;
  private static final int PROPOSE = 2;
  private static final int DECIDE = 3;

  /** Flag in the number of a kind, for {@link Proposal#kept}. */
  private static final int KEPT = 0x40;

  private ReviewCodec() {}

  static void write(DataOutputStream out, ReviewStep step) throws IOException {
    switch (step) {
      case ReviewStep.Require _ -> out.writeByte(REQUIRE);
      case ReviewStep.Propose propose -> {
        out.writeByte(PROPOSE);
        out.writeByte(number(propose.kind()) | (propose.kept() ? KEPT : 0));
        out.writeLong(propose.catalogVersion());
        FieldCodec.write(out, propose.what());
        FieldCodec.writeAll(out, propose.parts(), FieldCodec::write);
        out.writeBoolean(propose.replace());
      }
      case ReviewStep.Decide decide -> {
        out.writeByte(DECIDE);
        out.writeLong(decide.proposal());
        out.writeByte(number(decide.status()));
        FieldCodec.write(out, decide.comment());
      }
    }
  }

  static ReviewStep readStep(DataInputStream in) throws IOException {
    int type = in.readByte();
    return switch (type) {
      case REQUIRE -> new ReviewStep.Require();
      case PROPOSE -> {
        int kind = in.readByte();
        yield new ReviewStep.Propose(
            kind(kind & ~KEPT),
            in.readLong(),
            FieldCodec.read(in),
            FieldCodec.readAll(in, FieldCodec::read),
            in.readBoolean(),
            (kind & KEPT) != 0);
      }
      case DECIDE ->
          new ReviewStep.Decide(in.readLong(), status(in.readByte()), FieldCodec.read(in));
      default -> throw new UnknownEntryException("a step of a review has the type " + type);
    };
  }

  static void write(DataOutputStream out, Approvals approvals) throws IOException {
    out.writeBoolean(approvals.required());
    out.writeLong(approvals.last());
    FieldCodec.writeAll(out, approvals.proposals(), ReviewCodec::write);
  }

  private static void write(DataOutputStream out, Proposal proposal) throws IOException {
    out.writeLong(proposal.id());
    out.writeByte(number(proposal.kind()) | (proposal.kept() ? KEPT : 0));
    FieldCodec.write(out, proposal.who());
    FieldCodec.write(out, proposal.from());
    out.writeLong(proposal.createdAt());
    out.writeLong(proposal.expiresAt());
    out.writeLong(proposal.catalogVersion());
    FieldCodec.write(out, proposal.what());
    FieldCodec.write(out, proposal.content());
    out.writeByte(number(proposal.decision().status()));
    FieldCodec.write(out, proposal.decision().who());
    out.writeLong(proposal.decision().when());
    FieldCodec.write(out, proposal.decision().comment());
  }

  static Approvals readApprovals(DataInputStream in) throws IOException {
    return new Approvals(
        in.readBoolean(), in.readLong(), FieldCodec.readAll(in, ReviewCodec::readProposal));
  }

  private static Proposal readProposal(DataInputStream in) throws IOException {
    long id = in.readLong();
    int kind = in.readByte();
    return new Proposal(
        id,
        kind(kind & ~KEPT),
        FieldCodec.read(in),
        FieldCodec.read(in),
        in.readLong(),
        in.readLong(),
        in.readLong(),
        FieldCodec.read(in),
        FieldCodec.readBytes(in),
        new Decision(
            status(in.readByte()), FieldCodec.read(in), in.readLong(), FieldCodec.read(in)),
        (kind & KEPT) != 0);
  }

  @SuppressWarnings("EnumOrdinal") // The stored format numbers kinds from 1, see Kind.
  private static int number(Kind kind) {
    return kind.ordinal() + 1;
  }

  private static Kind kind(int number) {
    return constant(Kind.values(), number - 1, "type " + number);
  }

  @SuppressWarnings("EnumOrdinal") // It is part of the stored format, see Status.
  private static int number(Status status) {
    return status.ordinal();
  }

  private static Status status(int number) {
    return constant(Status.values(), number, "status " + number);
  }

  private static <T> T constant(T[] constants, int ordinal, String name) {
    if (ordinal < 0 || ordinal >= constants.length) {
      throw new UnknownEntryException("a proposal has the " + name);
    }
    return constants[ordinal];
  }
}
