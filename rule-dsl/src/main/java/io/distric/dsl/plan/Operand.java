package io.distric.dsl.plan;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.value.Functions;
import io.distric.dsl.value.Network;
import io.distric.dsl.value.Value;
import java.math.BigDecimal;
import java.util.List;

/**
 * A computed value that the index can test like a field, if it gets a slot.
 *
 * @param expr an expression of a rule
 * @param form converts its value to one that the index can compare
 */
public record Operand(Expr expr, Form form) {

  /** A conversion of a value. The result is missing if the original test would be unknown. */
  public enum Form {
    SAME,
    /** The seconds of a duration. */
    SECONDS,
    /** The seconds of a timestamp since 1970. */
    EPOCH,
    /** The {@link Network#number} of an IP address, for IPv4 networks. */
    IPV4,
    /** The same for IPv6 networks. */
    IPV6,
    /** The smallest number in a list. */
    LEAST,
    /** The largest number in a list. */
    GREATEST;

    /** Converts the value of an expression, or a constant with which it is compared. */
    public Value of(Value value) {
      return switch (this) {
        case SAME -> value;
        case SECONDS ->
            Functions.durationOrSame(value) instanceof Value.Length(var length)
                ? seconds(length.getSeconds(), length.getNano())
                : Value.Missing.MISSING;
        case EPOCH ->
            Functions.timestamp(value) instanceof Value.Time(var time)
                ? seconds(time.getEpochSecond(), time.getNano())
                : Value.Missing.MISSING;
        case IPV4, IPV6 -> Network.number(value, this == IPV4);
        case LEAST, GREATEST -> extreme(value, this == LEAST ? -1 : 1);
      };
    }

    private static Value seconds(long whole, int nanos) {
      return nanos == 0
          ? Value.Num.of(whole)
          : new Value.Num(BigDecimal.valueOf(whole).add(BigDecimal.valueOf(nanos, 9)));
    }

    private static Value extreme(Value list, int sign) {
      Value.Num best = null;
      for (Value element : list instanceof Value.Items(var all) ? all : List.<Value>of()) {
        if (element instanceof Value.Num number
            && (best == null || Integer.signum(number.value().compareTo(best.value())) == sign)) {
          best = number;
        }
      }
      return best == null ? Value.Missing.MISSING : best;
    }
  }
}
