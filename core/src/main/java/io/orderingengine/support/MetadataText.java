package io.orderingengine.support;

import io.orderingengine.exception.InvalidArgumentException;

/** The checks of an order's metadata. No exception contains a value, which is personal data. */
public final class MetadataText {
  private static final int MAX_KEY_LENGTH = 40;
  private static final int MAX_VALUE_LENGTH = 500;

  private MetadataText() {}

  /** Requires a key that is not blank, and that every database can store unchanged. */
  public static void requireKey(String key) {
    Require.text("metadata key", key, Integer.MAX_VALUE);
    requireLength("metadata key " + quoted(key), key, MAX_KEY_LENGTH);
  }

  /** Requires a value, which may be empty, that every database can store unchanged. */
  public static void requireValue(String key, String value) {
    // The name is built only for a value that may be invalid, because every checkout gets here.
    if (value == null || value.length() > MAX_VALUE_LENGTH || mayBeUnstorable(value)) {
      String field = "metadata " + quoted(key);
      requireLength(field, Require.present(field, value), MAX_VALUE_LENGTH);
      if (value
          .codePoints()
          .anyMatch(each -> each == 0 || Character.getType(each) == Character.SURROGATE)) {
        throw new InvalidArgumentException(
            field, null, "must not contain U+0000 or half of a surrogate pair");
      }
    }
  }

  private static boolean mayBeUnstorable(String value) {
    for (int i = 0; i < value.length(); i++) {
      if (value.charAt(i) == 0 || Character.isSurrogate(value.charAt(i))) {
        return true;
      }
    }
    return false;
  }

  private static void requireLength(String field, String text, int max) {
    int length = text.codePointCount(0, text.length());
    if (length > max) {
      throw new InvalidArgumentException(
          field, null, "must have at most " + max + " characters, but has " + length);
    }
  }

  /** Returns the exception for a key beyond the greatest number of keys. */
  public static InvalidArgumentException tooMany(String key, int max) {
    return new InvalidArgumentException(
        "metadata key " + quoted(key), null, "must be among at most " + max + " keys");
  }

  private static String quoted(String key) {
    return "'" + Truncate.toLength(key, 2 * MAX_KEY_LENGTH) + "'";
  }
}
