package io.distric.dsl.value;

import java.math.BigDecimal;

/**
 * Computes distances on the earth. Uses {@link StrictMath}, so that all replicas get the same
 * digits.
 */
final class Coordinates {

  private static final double MEAN_RADIUS_KM = 6371.0088;

  private Coordinates() {}

  /** Returns the kilometres between two pairs of latitude and longitude, rounded to metres. */
  static Value distance(Value[] degrees) {
    double latitude = radians(degrees[0], 90);
    double otherLatitude = radians(degrees[2], 90);
    double north = StrictMath.sin((otherLatitude - latitude) / 2);
    double east = StrictMath.sin((radians(degrees[3], 180) - radians(degrees[1], 180)) / 2);
    double haversine =
        north * north + StrictMath.cos(latitude) * StrictMath.cos(otherLatitude) * east * east;
    if (Double.isNaN(haversine)) {
      return Value.Missing.MISSING;
    }
    double km = 2 * MEAN_RADIUS_KM * StrictMath.asin(StrictMath.sqrt(Math.min(1, haversine)));
    return new Value.Num(BigDecimal.valueOf(Math.round(km * 1000), 3));
  }

  /** Returns NaN unless the value is a number within the limit. */
  private static double radians(Value value, int degreesMax) {
    double degrees = value instanceof Value.Num(var number) ? number.doubleValue() : Double.NaN;
    return Math.abs(degrees) <= degreesMax ? StrictMath.toRadians(degrees) : Double.NaN;
  }
}
