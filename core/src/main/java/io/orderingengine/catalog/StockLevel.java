package io.orderingengine.catalog;

/**
 * The units of an option at one moment: {@code onHand + shortage = reserved + available}.
 * Immutable.
 *
 * @param optionId the option
 * @param onHand the units on the shelf, including reserved ones. It is negative if the shop has
 *     shipped more units than it counted; the next count corrects that
 * @param reserved the units in orders, paid or not, that are neither shipped nor cancelled
 * @param available the units that can be sold: the option's {@linkplain ProductOption#stock stock}
 * @param shortage the reserved units that the last {@linkplain Catalog#setStockOnHand count} did
 *     not find, and that nothing has covered since
 */
public record StockLevel(
    ProductOptionId optionId, long onHand, long reserved, long available, long shortage) {}
