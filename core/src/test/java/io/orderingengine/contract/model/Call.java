package io.orderingengine.contract.model;

import io.orderingengine.contract.model.drivers.EntityNumbers;
import io.orderingengine.contract.support.FakeProvider.Response;
import io.orderingengine.payment.PaymentEvent;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Supplier;

/**
 * A call to the engine, represented as data. Entities are identified by their creation order rather
 * than by store ids: user 1 is the first user registered, and option 3 is the third option added.
 * An omitted key, external id, coupon or user is null.
 */
public sealed interface Call {

  /** A command on an existing order. */
  sealed interface OnOrder extends Call {
    long order();
  }

  /** A command that records a provider's payment event for an order. */
  sealed interface OnLedger extends OnOrder {}

  record Register(String name, String externalId, long opening, String key) implements Call {}

  record TopUp(long user, long amount, String key) implements Call {}

  record Withdraw(long user, long amount, String key) implements Call {}

  record Transfer(long from, long to, long amount, String key) implements Call {}

  record NewOption(long price, long stock, String externalId, Long perCustomer) {}

  record AddProduct(String externalId, List<NewOption> options, String key) implements Call {}

  record AddOption(long product, NewOption option, String key) implements Call {}

  record ChangePrice(long option, long price) implements Call {}

  record AdjustStock(long option, long units, String key) implements Call {}

  record AdjustIncoming(long option, long units, String key) implements Call {}

  record SetStockLevel(long option, long onHand, long incoming) implements Call {}

  /**
   * Asks for an option's stock level, for the units of that option that an order waits for or
   * misses, and whether the order is ready to ship.
   */
  record FindWaiting(long order, long option) implements Call {}

  /** Sets an option's stock to {@code units} if it is {@code expected}. */
  record SetStock(long option, long expected, long units) implements Call {}

  record SetOnSale(long option, boolean onSale, String key) implements Call {}

  record Rename(long product, String name) implements Call {}

  /**
   * Sets one shared purchase limit on the options, or removes their limit if {@code perCustomer} is
   * null.
   */
  record Limit(List<Long> options, Long perCustomer) implements Call {}

  /** Changes or clears the external id of a product, an option or a coupon. */
  record ChangeExternalId(EntityNumbers.Kind kind, long number, String externalId)
      implements Call {}

  record ChangeUser(long user, String name, String email) implements Call {}

  record Erase(long user) implements Call {}

  /**
   * A coupon's terms. {@code discount} is a percentage or a fixed amount, depending on {@code
   * isPercent}. {@code scope} is null if the coupon is for all products.
   */
  record Terms(long discount, boolean isPercent, Long atMost, long minimum, Scope scope) {
    public Terms(long discount, boolean isPercent, Long atMost, long minimum) {
      this(discount, isPercent, atMost, minimum, null);
    }

    public boolean includes(long product) {
      return scope == null || (scope.product == product) != scope.isExcluded;
    }
  }

  /** The one product that a coupon is for, or that it excludes. */
  record Scope(long product, boolean isExcluded) {}

  /**
   * Creates a coupon. Times are in seconds since the start of the test, and a {@code validSeconds}
   * of 0 selects the default validity.
   */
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

  record StopIssuing(long coupon) implements Call {}

  record ChangeEnd(long coupon, long usableUntil) implements Call {}

  record RenameCoupon(long coupon, String name) implements Call {}

  record Issue(long coupon, long user, String key) implements Call {}

  /** A cart line, with the item's own charge and discount. A null price means the catalog's. */
  record Line(long option, long quantity, long charge, long discount, Long price) {
    public Line(long option, long quantity, long charge, long discount) {
      this(option, quantity, charge, discount, null);
    }

    public Line(long option, long quantity) {
      this(option, quantity, 0, 0);
    }
  }

  record Order(
      boolean paysNow,
      long user,
      List<Line> lines,
      Long issuedCoupon,
      long discount,
      String externalId,
      Long payWithinSeconds,
      long fee,
      long fromBalance,
      String key,
      Long expectedPayment)
      implements Call {
    public Order(
        boolean paysNow,
        long user,
        List<Line> lines,
        Long issuedCoupon,
        long discount,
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
          externalId,
          payWithinSeconds,
          fee,
          fromBalance,
          key,
          null);
    }
  }

  record Pay(Long user, long order, String key) implements OnOrder {}

  /** Sets the part of an order's price that is paid from the balance. */
  record PayFromBalance(Long user, long order, long amount) implements OnOrder {}

  record AcceptUnpaid(long order) implements OnOrder {}

  /** A call that changes an unpaid order or its open payments. */
  sealed interface OnUnpaid extends Call {}

  /** Applies a coupon, or removes the order's coupon if {@code issuedCoupon} is null. */
  record ChangeCoupon(Long user, long order, Long issuedCoupon) implements OnUnpaid {}

  /** Sets an order's payment deadline to {@code seconds} after the time of the call. */
  record ChangeDeadline(long order, long seconds) implements OnUnpaid {}

  record OpenPayment(long order, String reference) implements OnUnpaid {}

  record ClosePayment(long order, String reference) implements OnUnpaid {}

  /** How the provider responds when it is asked to close a payment. */
  enum CloseResponse {
    CANCELLED,
    PAID,
    IN_PROGRESS,
    FAILS
  }

  /**
   * Installs a {@code PaymentCloser} that returns {@code response}. If the response is {@code
   * PAID}, {@code total} is the amount received.
   */
  record UseCloser(CloseResponse response, long total) implements OnUnpaid {}

  /** Records that a payment has received the amount that is due at the time of the call. */
  record ReceiveAmountDue(long order, String reference) implements OnLedger {}

  /** Records a provider's payment event in the ledger. */
  record RecordEvent(long order, PaymentEvent.Type type, String reference, String id, long amount)
      implements OnLedger {}

  record CorrectPayment(long order, String reference, long total) implements OnLedger {}

  record RecordTransfer(long order, String reference, long amount) implements OnLedger {}

  /** Lists the order's transfers, and looks a reference up. */
  record FindTransfers(long order, String reference) implements OnLedger {}

  /** A call that configures, runs or intervenes in the sending of refunds. */
  sealed interface OnSending extends Call {}

  /** Gives the engine a refund handler. */
  record HandleRefunds(boolean listsEvents) implements OnSending {}

  /** Runs the maintenance task that sends refunds. */
  record SendRefunds(Response response) implements OnSending {}

  /**
   * Stores the claim of an application's own job on an order's only pending refund. Skips an order
   * that has had a request or a claim, and a refund with an error.
   */
  record StoreClaim(long order, long seconds) implements OnSending {}

  /** Retries an order's oldest or newest pending refund. */
  record RetryRefund(long order, boolean isOldest) implements OnSending {}

  /**
   * Records that an operator has paid a pending refund manually. {@code isOldest} selects the
   * order's oldest pending refund instead of its newest.
   */
  record ManualRefund(long order, boolean isOldest) implements OnSending {}

  /** Credits an order's oldest or newest pending refund to the balance, and repeats the call. */
  record SettleAsCredit(long order, boolean isOldest) implements OnSending {}

  /**
   * Refunds up to {@code most} of an order's store credit, or all if null, and repeats the call.
   */
  record RefundCredit(long order, Long most) implements OnSending {}

  /** Confirms that the provider has not made an order's oldest or newest pending refund. */
  record ConfirmNotMade(long order, boolean isOldest) implements OnSending {}

  /** Records a webhook that reports the success or failure of an order's latest provider refund. */
  record RefundWebhook(long order, boolean hasFailed) implements OnSending {}

  record Returned(long option, long quantity, boolean restocked, long kept) {
    public Returned(long option, long quantity, boolean restocked) {
      this(option, quantity, restocked, 0);
    }
  }

  record Refund(long order, List<Returned> items, String key) implements OnOrder {}

  /** Refunds units, reductions by option, and the fee. A null fee means all that is left of it. */
  record GrantRefund(
      long order, List<Returned> items, Map<Long, Long> reductions, Long fee, String key)
      implements OnOrder {}

  /** Queries what is left to refund of an order's lines and of its fee. */
  record FindRefundable(long order) implements Call {}

  record RefundMoney(long order, long amount, String key) implements OnOrder {}

  record Cancel(Long user, long order, String key) implements OnOrder {}

  /** Waives an amount, or all that is due if {@code amount} is null. */
  record Waive(long order, Long amount, String key) implements OnOrder {}

  /** A call about an order's amount due. */
  sealed interface OnDebt extends OnOrder {}

  /** Collects an amount, or all that is due if {@code amount} is null. */
  record Collect(long order, Long amount, String key) implements OnDebt {}

  record WriteOff(long order) implements OnDebt {}

  /** Queries an order's write-off, the lists that show the order, and the waivers. */
  record FindDebt(long order) implements OnDebt {}

  record ReturnAllUnpaid(long order) implements OnOrder {}

  record Exchange(long order, Returned item, long replacement, String key) implements OnOrder {}

  /** Makes a refund or a cancellation through {@code asStoreCredit()}. */
  record AsCredit(OnOrder refund) implements Call {}

  /** Places an order that claims a coupon. */
  record Claim(Order order, long coupon) implements Call {}

  /** A call about metadata, tax, a quote, or the coupon that is chosen on the payment page. */
  sealed interface OnCheckout extends Call {}

  /** Places an order with metadata. The order claims a coupon unless {@code claim} is null. */
  record Cart(
      Order order,
      Long claim,
      Map<String, String> metadata,
      Replacing replacing,
      Rates rates,
      List<String> holds)
      implements OnCheckout {
    public Cart(Order order, Long claim, Map<String, String> metadata) {
      this(order, claim, metadata, null, null, List.of());
    }

    public Cart with(Replacing other) {
      return new Cart(order, claim, metadata, other, rates, holds);
    }

    public Cart taxed(Rates other) {
      return new Cart(order, claim, metadata, replacing, other, holds);
    }

    public Cart holding(List<String> names) {
      return new Cart(order, claim, metadata, replacing, rates, names);
    }
  }

  /** A cart's tax rates, in percent. Option 2 and the fee have their own. */
  record Rates(
      boolean isIncluded,
      BigDecimal standard,
      BigDecimal ofSecond,
      BigDecimal ofFee,
      RoundingMode rounding) {
    /** Returns random rates, or null for half of the carts. */
    public static Rates random(Random random) {
      List<String> all = List.of("0", "8.875", "19", "19", "50", "100");
      Supplier<BigDecimal> percent = () -> new BigDecimal(all.get(random.nextInt(all.size())));
      RoundingMode mode = RoundingMode.valueOf(random.nextInt(7)); // all but UNNECESSARY
      return random.nextBoolean()
          ? null
          : new Rates(random.nextBoolean(), percent.get(), percent.get(), percent.get(), mode);
    }

    public BigDecimal of(long option) {
      return option == 2 ? ofSecond : standard;
    }
  }

  /** Reads the tax of an order and of its refunds. */
  record FindTax(Long user, long order) implements OnCheckout {}

  /** The order that a cart replaces. {@code owner} is null unless the cart names an owner. */
  record Replacing(long order, Long owner) {
    public static Replacing own(long order) {
      return new Replacing(order, null);
    }

    public static Replacing orderOf(Long owner, long order) {
      return new Replacing(order, owner);
    }
  }

  /** Calls {@code quote} if the cart's order pays now, and {@code quotePlace} otherwise. */
  record Quote(Cart cart) implements OnCheckout {}

  /** Sets keys of an order's metadata, and removes each key whose value is null. */
  record ChangeMetadata(Long user, long order, Map<String, String> changes) implements OnCheckout {}

  record FindMetadata(Long user, long order) implements OnCheckout {}

  /** Claims a coupon for an unpaid order. */
  record ClaimCoupon(Long user, long order, long coupon) implements OnCheckout {}

  /** Pays with a coupon, which is a campaign if {@code isClaim}, and an issued coupon otherwise. */
  record PayWithCoupon(Long user, long order, long coupon, boolean isClaim, String key)
      implements OnCheckout {}

  record Ship(long order) implements OnOrder {}

  /** A call about holds, a payment term, or a parcel that these can stop. */
  sealed interface OnDispatch extends OnOrder {}

  record Hold(long order, String name) implements OnDispatch {}

  record ReleaseHold(long order, String name) implements OnDispatch {}

  record AcceptOnTerms(long order, int days) implements OnDispatch {}

  /** Ships the rest of an order as a parcel. The key must be new. */
  record ShipParcel(long order, boolean ifReady, boolean hasLeft, String key)
      implements OnDispatch {}

  /** Queries an order's state, holds and term, and whether the list of held orders has it. */
  record FindHolds(long order) implements OnDispatch {}

  record ReturnCoupon(long order) implements OnOrder {}

  /** Runs the maintenance task that expires overdue orders. */
  record Expire() implements Call {}

  /** Configures the engine with {@code sharedRefunds(true)} for the whole sequence. */
  record ShareRefunds() implements Call {}

  /** Queries the pending refunds of all orders. */
  record FindPendingRefunds() implements Call {}

  /** Writes rows that stored data can contain, but that no call of the engine writes. */
  sealed interface OnRows extends OnLedger {}

  /** Stores a refused payment and its pending refund, unless the reference is taken. */
  record StoreRefusedPayment(long order, String reference, long amount) implements OnRows {}

  /**
   * Stores an event without a type for the provider payment that has paid an order. Skips an order
   * that has no such payment, or that has events other than receipts.
   */
  record StoreUntypedEvent(long order, String id, long amount) implements OnRows {}

  /**
   * Marks an order's pending refunds as sent without an id. Skips an order with several accepted
   * payments, because the model does not assign refunds to individual payments.
   */
  record MarkRefundsSent(long order) implements OnRows {}

  /** Queries an order's amount due, refunded amount and pending refunds. */
  record FindAmounts(long order) implements Call {}

  record FindByKey(long user, String key) implements Call {}

  /** Moves the clock forward, or backward if {@code seconds} is negative. */
  record AdvanceClock(long seconds) implements Call {}
}
