package io.orderingengine.spi;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Declares how a column is updated when other transactions may change it concurrently. Stores
 * derive their guards and SQL statements from this annotation.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.RECORD_COMPONENT)
public @interface Column {
  /** Returns the kind of the column, which determines how it is updated. */
  Kind value() default Kind.FIXED;

  /**
   * Returns whether an update may correct this {@link Kind#FIXED} column. Such a column is guarded
   * like a {@link Kind#STATE} column. A correctable {@link Kind#KEY} column is {@linkplain
   * TableColumn#isReplaceable replaceable} instead.
   */
  boolean isCorrectable() default false;

  /**
   * Returns whether an update may set this {@link Kind#KEY} column to null. An update can never
   * replace the key with another non-null value.
   */
  boolean isErasable() default false;

  /** The kinds of columns. */
  enum Kind {
    /**
     * A value that never changes, unless the column is correctable. This is the default for columns
     * without a {@code Column} annotation.
     */
    FIXED,
    /**
     * A value that never changes, unless the column is erasable or replaceable. The {@code KEY}
     * columns of a table together form its unique key.
     */
    KEY,
    /**
     * A number that is updated by a delta, so that concurrent updates do not conflict. The store
     * adds the delta (the new value minus the value that was read) to the stored value. The guard
     * fails if the result is negative or overflows a {@code long}.
     */
    COUNTER,
    /**
     * A value that must not have changed since the row was read. The guard applies even if the
     * update does not change this column.
     */
    STATE,
    /**
     * A timestamp that never moves backwards: an update stores the later of the stored value and
     * the new value.
     */
    TIME
  }
}
