package io.orderingengine.contract.model;

import io.orderingengine.payment.PaymentEvent;
import java.util.List;

/**
 * One call of the engine as data. What it refers to is named by the order of creation: user 1 is
 * the first that was registered, option 3 the third that was added, whatever ids a store gives
 * them. A key, an external id, a coupon or a user that is not given is null.
 */
sealed interface Call {
  /** Returns whether the engine for these calls has no setting for refund tracking. */
  static boolean followShop(List<Call> calls) {
    return calls.stream().anyMatch(c -> c instanceof FollowShop || c instanceof HandleRefunds);
  }

  /** A command on an existing order. */
  sealed interface OnOrder extends Call {
    long order();
  }

  /** A command that reports a provider's money. */
  sealed interface OnLedger extends OnOrder {}

  record Register(String name, String externalId, long opening, String key) implements Call {}

  record TopUp(long user, long amount, String key) implements Call {}

  record Withdraw(long user, long amount, String key) implements Call {}

  record NewOption(long price, long stock, String externalId, Long perCustomer) {}

  record AddProduct(String externalId, List<NewOption> options, String key) implements Call {}

  record AddOption(long product, NewOption option, String key) implements Call {}

  record ChangePrice(long option, long price, String key) implements Call {}

  record AdjustStock(long option, long units, String key) implements Call {}

  /** Sets a stock to what was counted. */
  record SetStock(long option, long units, String key) implements Call {}

  record SetOnSale(long option, boolean onSale, String key) implements Call {}

  record Rename(long product, String name) implements Call {}

  /** One limit for all of the options, or none if it is null. */
  record Limit(List<Long> options, Long perCustomer) implements Call {}

  record ChangeUser(long user, String name, String email) implements Call {}

  record Erase(long user) implements Call {}

  /** The discount is in percent or fixed. */
  record Terms(long discount, boolean isPercent, Long atMost, long minimum) {}

  /** Times are in seconds from the start of a test. A validity of 0 means that none is set. */
  record CreateCoupon(
      Terms terms,
      long quantity,
      long validSeconds,
      Long openFrom,
      Long openUntil,
      Long usableUntil,
      String externalId,
      String key)
      implements Call {}

  record Extend(long coupon, long coupons, String key) implements Call {}

  record Stop(long coupon) implements Call {}

  record ChangeEnd(long coupon, long usableUntil) implements Call {}

  record RenameCoupon(long coupon, String name) implements Call {}

  record Issue(long coupon, long user, String key) implements Call {}

  /** The charge and the discount are those of the item. */
  record Line(long option, long quantity, long charge, long discount) {
    Line(long option, long quantity) {
      this(option, quantity, 0, 0);
    }
  }

  record Order(
      boolean paysNow,
      long user,
      List<Line> lines,
      Long issuedCoupon,
      long discount,
      Long expectedTotal,
      String externalId,
      Long payWithinSeconds,
      long fee,
      long fromBalance,
      String key,
      Long expectedPayment)
      implements Call {
    Order(
        boolean paysNow,
        long user,
        List<Line> lines,
        Long issuedCoupon,
        long discount,
        Long expectedTotal,
        String externalId,
        Long payWithinSeconds,
        long fee,
        long fromBalance,
        String key) {
      this(
          paysNow,
          user,
          lines,
          issuedCoupon,
          discount,
          expectedTotal,
          externalId,
          payWithinSeconds,
          fee,
          fromBalance,
          key,
          null);
    }
  }

  record Pay(Long user, long order, String key) implements OnOrder {}

  /** Sets which part of an order the balance pays. */
  record PayFromBalance(Long user, long order, long amount) implements OnOrder {}

  record AcceptUnpaid(long order) implements OnOrder {}

  /** A call that changes an unpaid order, or concerns its open payments. */
  sealed interface OnUnpaid extends Call {}

  /** Applies a coupon, or removes the order's coupon if {@code issuedCoupon} is null. */
  record ChangeCoupon(Long user, long order, Long issuedCoupon) implements OnUnpaid {}

  /** The deadline is in seconds from the time of the call. */
  record ChangeDeadline(long order, long seconds) implements OnUnpaid {}

  record OpenPayment(long order, String reference) implements OnUnpaid {}

  record ClosePayment(long order, String reference) implements OnUnpaid {}

  /** How the provider responds when it is asked to close a payment. */
  enum Closing {
    CANCELLED,
    PAID,
    IN_PROGRESS,
    FAILS
  }

  /** From now on, the engine has a payment closer. A paid payment has this total. */
  record UseCloser(Closing response, long total) implements OnUnpaid {}

  /** The amount is null if the provider does not report it. */
  record Confirm(long order, String reference, Long amount) implements OnLedger {}

  /** Reports a payment through the deprecated call. */
  record Report(long order, String reference, long amount) implements OnLedger {}

  /** Records a provider's event in the ledger. */
  record RecordEvent(long order, PaymentEvent.Type type, String reference, String id, long amount)
      implements OnLedger {}

  /** A call about the refunds that maintenance sends. */
  sealed interface OnSending extends Call {}

  /** How the provider responds during a run of maintenance. */
  enum Response {
    /** Makes each refund and returns its id. */
    ACCEPTS,
    /** Throws without making the refund. */
    FAILS,
    /** Makes the refund and then throws. */
    TIMES_OUT,
    /** Like {@code FAILS}, but also throws when it lists events. */
    IS_DOWN,
    /** Refuses each request definitely. */
    REFUSES,
    /** Does not know the payment, also when it lists events. */
    DOES_NOT_KNOW
  }

  /** The engine has a refund handler and no setting for refund tracking, from the first call on. */
  record HandleRefunds(boolean listsEvents) implements OnSending {}

  /** Runs the maintenance task that sends refunds. */
  record SendRefunds(Response response) implements OnSending {}

  /** Retries an order's oldest or newest pending refund. */
  record RetryRefund(long order, boolean isOldest) implements OnSending {}

  /** Records an order's oldest or newest pending refund as paid by an operator. */
  record ManualRefund(long order, boolean isOldest) implements OnSending {}

  /** Records the webhook that reports the provider's latest refund of an order, or its failure. */
  record RefundWebhook(long order, boolean hasFailed) implements OnSending {}

  record Returned(long option, long quantity, boolean restocked, long kept) {
    Returned(long option, long quantity, boolean restocked) {
      this(option, quantity, restocked, 0);
    }
  }

  record Refund(long order, List<Returned> items, String key) implements OnOrder {}

  record RefundMoney(long order, long amount, String key) implements OnOrder {}

  record Cancel(Long user, long order, String key) implements OnOrder {}

  record Ship(long order) implements OnOrder {}

  record ReturnCoupon(long order) implements OnOrder {}

  /**
   * Expires orders through maintenance if {@code max} is null, and otherwise the deprecated way.
   */
  record Expire(Integer max) implements Call {}

  /** The engine has {@code sharedRefunds(true)}, from the first call on. */
  record ShareRefunds() implements Call {}

  /** The engine remembers what must go back outside of it. It does so from the first call on. */
  record RememberRepayments() implements Call {}

  /** The engine has no setting for refund tracking, from the first call on. */
  record FollowShop() implements Call {}

  /** Asks what must go back outside. */
  record FindDue() implements Call {}

  /** Reports all due repayments of an order as done. */
  record Repaid(long order) implements Call {}

  /** Asks what is to be paid for an order, and what went back or must go back. */
  record FindMoney(long order) implements Call {}

  record FindByKey(long user, String key) implements Call {}

  /** Moves the clock, which may go back. */
  record PassTime(long seconds) implements Call {}
}
