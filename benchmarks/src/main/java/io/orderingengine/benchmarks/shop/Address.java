package io.orderingengine.benchmarks.shop;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A delivery address. The engine stores it as metadata, and the baselines as one row. */
public record Address(String name, String street, String city, String postcode, String country) {
  /** The baselines' table, whose primary key and foreign key is the order's id. */
  public static final String TABLE = "benchmark_order_address";

  private static final List<String> KEYS = List.of("name", "street", "city", "postcode", "country");

  /** The number of metadata keys, from 1 to 5. The last key holds all remaining fields. */
  private static final int USED_KEYS = Integer.getInteger("addressKeys", KEYS.size());

  private static final List<String> FIRST_NAMES =
      List.of("Olivia", "Mateo", "Priya", "Alexander", "Min-jun", "Charlotte", "Noah");
  private static final List<String> LAST_NAMES =
      List.of("Johnson", "Fernandez", "Kim", "Schneider", "Okafor", "van der Berg");
  private static final List<String> STREETS =
      List.of("Maple Avenue", "Station Road", "Harbour View Drive", "King Street", "Mill Lane");
  private static final List<String> CITIES =
      List.of("San Francisco", "Toronto", "Manchester", "Melbourne");
  private static final List<String> COUNTRIES = List.of("US", "CA", "GB", "AU");

  /** Returns the address of the user with this id. */
  public static Address of(long user) {
    return new Address(
        pick(FIRST_NAMES, user) + " " + pick(LAST_NAMES, user),
        (1 + user % 997) + " " + pick(STREETS, user) + ", Apt. " + (1 + user % 43),
        pick(CITIES, user),
        Long.toString(10_000 + user * 37 % 90_000),
        pick(COUNTRIES, user));
  }

  private static String pick(List<String> values, long user) {
    return values.get((int) (user % values.size()));
  }

  /** Returns the fields in the order of the table's columns. */
  public List<String> fields() {
    return List.of(name, street, city, postcode, country);
  }

  /** Returns the metadata that the engine stores. */
  public Map<String, String> metadata() {
    List<String> fields = fields();
    Map<String, String> metadata = new LinkedHashMap<>();
    for (int i = 0; i < fields.size(); i++) {
      metadata.merge(KEYS.get(Math.min(i, USED_KEYS - 1)), fields.get(i), (a, b) -> a + "\n" + b);
    }
    return metadata;
  }
}
