package io.orderingengine.value;

/**
 * The reason why a command was rejected. A rejection is an expected result, not an error, and a
 * rejected command changes nothing. Each rejection type is a record that holds the details,
 * declared in the package of the related feature. A minor version may add rejection types, so a
 * {@code switch} over rejections needs a default branch.
 */
public interface Rejection {
  /** Returns a stable, machine-readable code, such as {@code OUT_OF_STOCK}. */
  String code();

  /**
   * Returns a human-readable message that states what happened and what to do. The wording may
   * change between versions.
   */
  String message();

  /** Returns the category of this rejection, which a web layer can map to an HTTP status. */
  Kind kind();

  /**
   * The category of a rejection. No future version will add a category, so a {@code switch} needs
   * no default branch.
   */
  enum Kind {
    /** The entity does not exist or belongs to another user. Maps to HTTP 404. */
    NOT_FOUND,
    /**
     * The current state does not allow the command, for example because something is already used,
     * paid, expired or not for sale. Maps to HTTP 409.
     */
    CONFLICT,
    /**
     * A quantity or amount is out of bounds, for example because there is not enough stock, coupons
     * or money. Maps to HTTP 422.
     */
    LIMIT
  }
}
