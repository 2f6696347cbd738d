package io.orderingengine.exception;

/**
 * Thrown at once for a checkout, a coupon request or a registration while more of them arrive than
 * the shop can serve. This call has written nothing, but an earlier call with its idempotency key
 * may have succeeded. Retry after a second or more, with the same key.
 *
 * <p>This exception is also the cause of the other failures of an overload: a timeout in the queue,
 * and a full queue.
 *
 * <h2>When the engine refuses calls</h2>
 *
 * <p>Those three kinds of call are <i>new demand</i>, except for carts that replace an order. New
 * demand keeps at least an eighth of the capacity, and is served first come, first served. A burst
 * that drains in time, a failover and a locked product are not overloads. The engine starts to
 * refuse when its commits succeed, and it sees one of these signs:
 *
 * <ul>
 *   <li>New demand times out in the queue.
 *   <li>New demand has waited for half of the command timeout, the queue is still growing, and the
 *       best recent rate would not drain it within that timeout.
 * </ul>
 *
 * <p>For example, a shop serves 200 checkouts per second, and 800 arrive. With the default timeout
 * of 10 seconds, the oldest checkout has waited 5 seconds after about 7 seconds, and the refusals
 * begin. From then on, at most 400 checkouts wait. A long rush near twice the capacity has timeouts
 * before the refusals begin, because its queue grows too slowly to be told from a burst.
 *
 * <p>Each process decides by itself. These rules do not apply to queries, or to commands in your
 * own transactions, which bypass the queue.
 */
public final class ShopOverloadedException extends StoreUnavailableException {
  private static final long serialVersionUID = 1;

  /** Creates an exception with the given message. */
  public ShopOverloadedException(String message) {
    super(message);
  }
}
