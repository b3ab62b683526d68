package io.distric.dsl.feel;

import static io.distric.dsl.value.Value.Missing.MISSING;

import io.distric.dsl.value.Arithmetic;
import io.distric.dsl.value.Value;
import io.distric.dsl.value.Value.Num;
import io.distric.dsl.value.Value.Text;
import java.math.BigDecimal;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.StringJoiner;
import java.util.regex.Pattern;

/** Converts values as Camunda 7 does for a {@code typeRef}. The result is missing if it fails. */
public final class CamundaTypes {

  /** The type string, for a text that is a date, time or duration. */
  public static final String TEMPORAL_AS_STRING = "temporal as string";

  private static final Pattern WHOLE = Pattern.compile("[+-]?[0-9]{1,100}");
  private static final Pattern DECIMAL =
      Pattern.compile("[+-]?([0-9]{1,100}\\.?[0-9]{0,100}|\\.[0-9]{1,100})([eE][+-]?[0-9]{1,3})?");

  private CamundaTypes() {}

  static Value convert(Value value, String type) {
    return switch (type) {
      case "string" -> text(value);
      case TEMPORAL_AS_STRING -> temporalText(value);
      case "boolean" -> toBoolean(value);
      case "integer" -> whole(number(value, WHOLE), Integer.SIZE);
      case "long" -> whole(number(value, WHOLE), Long.SIZE);
      case "double" -> number(value, DECIMAL);
      case "date" -> date(value);
      default -> throw new IllegalArgumentException("Camunda 7 has no type " + type);
    };
  }

  /** Camunda takes the text of its Java object. That of a map has no fixed order. */
  private static Value text(Value value) {
    if (value instanceof Num(var number) && number.scale() > 0) {
      return new Text(Double.toString(number.doubleValue()));
    }
    if (!(value instanceof Value.Items(var elements))) {
      return FeelValues.string(value);
    }
    StringJoiner joined = new StringJoiner(", ", "[", "]");
    for (Value element : elements) {
      if (!((element instanceof Value.Null ? new Text("null") : text(element))
          instanceof Text(var part))) {
        return MISSING;
      }
      joined.add(part);
    }
    return new Text(joined.toString());
  }

  private static Value temporalText(Value value) {
    Object temporal = Temporals.read(value);
    return temporal == null ? MISSING : new Text(temporal.toString());
  }

  private static Value toBoolean(Value value) {
    if (value instanceof Text(var text)) {
      boolean isTrue = text.equalsIgnoreCase("true");
      return isTrue || text.equalsIgnoreCase("false") ? Value.Bool.of(isTrue) : MISSING;
    }
    return value instanceof Value.Bool ? value : MISSING;
  }

  private static Value number(Value value, Pattern form) {
    if (value instanceof Text(var text) && form.matcher(text).matches()) {
      return Arithmetic.number(new BigDecimal(text));
    }
    return value instanceof Num ? value : MISSING;
  }

  private static Value whole(Value value, int bits) {
    return value instanceof Num(var number)
            && number.scale() <= 0
            && number.toBigInteger().bitLength() < bits
        ? value
        : MISSING;
  }

  /** This type is a date and time in the zone of the server, which is UTC here. */
  private static Value date(Value value) {
    return switch (Temporals.read(value)) {
      case LocalDateTime time -> Temporals.write(time);
      case ZonedDateTime time ->
          Temporals.computed(() -> LocalDateTime.ofInstant(time.toInstant(), ZoneOffset.UTC));
      case null, default -> MISSING;
    };
  }
}
