package io.orderingengine.jdbi.imports;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The problems that a row of the source shop can have. A blocking problem (a "question") prevents
 * the copy. A non-blocking problem (a "remark") is only reported.
 *
 * <p>The user resolves a blocking problem with a setting, or by accepting its default handling. The
 * default handling never pays out money that was not received. In the description of the default
 * handling, {@code {}} stands for the affected amount.
 */
enum ImportProblem {
  UNKNOWN_WORD("%s is not known", "%2$s", null),
  UNREAD_COLUMN("this column of %s is not known", "%2$s", null),
  LEFT_OUT("your SELECT of %s leaves out this column", "%2$s", null),
  UNREAD_TABLE(
      "%s may record shipments or refunds of orders",
      "join it in select(Table.ORDERS, ...), such as AS shipped_at or AS refunded_amount",
      "the table is not copied, so refunds recorded only there can be made a second time"),
  SEVERAL_READINGS("the amounts of all orders add up in two ways", "%s; or %s", null),
  FRACTION(
      "this amount is not a whole number of the smallest unit",
      "say how many decimals the currency has: decimals(2)",
      null),
  DECIMALS_UNKNOWN(
      "this column can have decimals, but all amounts are whole: what is their unit?",
      "decimals(2) if 50.00 means 5000 cents, or decimals(0) if it means 50 won, yen or cents",
      null),
  ZONE_UNKNOWN(
      "times are stored without a time zone: in which one does the shop write them?",
      "name it, such as zone(ZoneId.of(\"Europe/Berlin\"))",
      null),
  PART_OF_A_UNIT("this is not a whole number", "select a whole one, such as 15 for 0.15", null),
  OUT_OF_RANGE("this number is too large", "correct it, or select another one", null),
  NOT_A_NUMBER("this is not a number", "select it as one", null),
  UNKNOWN_FLAG("is this yes or no?", "select 1 or 0 for it", null),
  NOT_A_TIME("this time cannot be read, or is before 1970", "select another", "it is left out"),
  ID_SHARED("two different rows have this id", "select another one", null),
  EXTERNAL_ID_TOO_LONG(
      "this external id is longer than 255 characters", "select a shorter one", null),
  EXTERNAL_ID_TWICE("two rows have this external id", "select another one", null),

  BALANCE_BELOW_ZERO(
      "the balance is below zero", "correct it", "it becomes 0, and nobody owes the {}"),
  BALANCE_TWICE(
      "the user has several balances",
      "select the right one",
      "they are added up, and the user has {}"),

  ORDER_BELOW_ZERO(
      "the order has an amount below zero",
      "if it is a refund, leave it out, and select the amount AS refunded_amount for the other order",
      "its total becomes 0, and nothing can be refunded"),
  COUPON_USED_BY_NOBODY(
      "the coupon is used, but by no order",
      "select its order_id, or issued_coupon_id for the orders",
      "it is not restored if an order is cancelled"),
  ORDER_DELETED(
      "the order is marked as deleted, but not cancelled",
      "leave it out, with select(Table.ORDERS, \"SELECT … WHERE …\"), or keep it, with ignore(Table.ORDERS, %s)",
      null),
  AMOUNTS_DIFFER(
      "items, discounts, taxes and fees do not add up to what the order cost",
      "select what is missing, AS discount_amount, charge_amount or fee_amount, or the coupon AS issued_coupon_id",
      "the difference of {} becomes a fee or a discount, and what the order cost can be refunded"),
  TAX_OF_FEE(
      "does the tax include that of the fee?",
      "select the fee with its tax AS fee_amount, and the rest AS charge_amount",
      "no: all {} are refunded with the goods"),
  PARTLY_PAID(
      "the order is not paid yet, but a part of the money has arrived",
      "let the buyer pay the rest, or cancel it, in the old shop",
      "the rest is still due; the engine refunds the {} after a cancellation"),
  NO_DEADLINE(
      "the order is unpaid, and has no deadline",
      "select one AS expires_at, such as order_date + INTERVAL '14' DAY",
      "the first maintenance run cancels it, and a later payment is refunded"),
  UNPAID_WITH_REFUND(
      "the order is unpaid, but has a refund or returned units: what is still due?",
      "select its amounts and quantities as they are after the refund, and leave the refund out",
      "the {} are due, and no units count as returned"),
  NOT_SHIPPED(
      "the status %s sounds final, but nothing says that the order was shipped",
      "say shipped(\"%s\"), or select its shipped_at",
      "it still has to be shipped, and can be cancelled"),
  UNDERPAID(
      "the order is marked as paid, but its payments are less than its total",
      "correct the payments, or select 'PENDING' AS payment_status if the rest is still due",
      "the other {} count as a discount, so that only the amount received can be refunded"),
  ORDER_NOT_PAID(
      "the order is marked as paid or shipped, but its money is missing",
      "%s",
      "the {} are still due, as for an invoice, and the order does not expire"),
  ORDER_WITHOUT_PAYMENT(
      "the order is marked as paid or shipped, but nothing says how it was paid",
      "select its payment, or 'PENDING' AS payment_status if it is still due",
      "all {} count as a provider payment, and can be refunded through the provider"),
  ORDER_WITHOUT_STATUS(
      "the order has no status",
      "select one",
      "it is paid if its money is there; otherwise, the buyer still has to pay"),
  PAID_TWICE(
      "the payments exceed the order's total",
      "if one is a refund, select its amount with a minus, and leave out copies",
      "none of them is a refund, and the shop has settled the other {}"),
  SOURCE_UNCLEAR(
      "was the order paid from the balance? An entry has its amount, but may be of another order",
      "say fromBalance(\"…\") with the methods that mean it, or select order_id for the entries",
      "the {} count as a provider payment, and are refunded through the provider"),
  METHOD_UNCLEAR(
      "the balance has paid the order: does this refunded payment only record that?",
      "select its method, such as 'BALANCE' or 'CARD'",
      "no: a provider received the {} as well and refunded them, and the order stays paid"),
  PAYMENT_KEPT(
      "the order is cancelled, but nothing says that its money went back",
      "correct the payment's status, or say means(\"…\", OrderStatus.PAID) if it was only partly refunded",
      "all {} went back, and nobody owes them"),
  REFUND_UNCLEAR(
      "the order has a refund whose amount is unclear",
      "select it AS refunded_amount",
      "the {} in doubt count as refunded, and cannot be refunded again"),
  TOP_UP_OF_ORDER(
      "this entry added money for an order: is it a refund?",
      "say means(\"…\", BalanceEntryType.REFUND), or select a type of its own",
      "no: the whole price can still be refunded, in addition to these {}"),
  RETURNED_FOR_LESS(
      "units were returned for less than they cost",
      "select refunded_amount with what they cost, or refunded_quantity without them",
      "the other {} cannot be refunded"),
  REFUND_WITHOUT_ORDER(
      "this entry returned money, but names no order",
      "select its order_id",
      "it was for the order named here, and the {} cannot be refunded again"),
  REFUND_WITHOUT_PAYMENT(
      "the order has several payments: which one was refunded?",
      "select that payment's reference for the refund, or the amount AS refunded_amount of that payment",
      "the {} went back to the first payment, so later refunds go to the others"),
  STOCK_TAKEN(
      "the order is unpaid or unshipped: has the shop subtracted its units from the stock?",
      "stockTaken(StockTaken.AT_ORDER) if it has, or else AT_PAYMENT or AT_SHIPMENT",
      null),
  NO_STOCK("the option has no stock: is it unlimited?", "select a number for it", "it becomes 0"),
  STOCK_RESERVED(
      "units of the stock are reserved: can they be sold?",
      "select stock - … AS available_stock",
      "yes, the stock is copied as it is"),

  NO_ID("it has no id above zero", "left out"),
  ID_TWICE("another row has the same id", "left out"),
  TOO_LONG("this text is longer than 255 characters", "cut"),
  NOT_STORABLE("this text has characters that no database stores", "copied without them"),

  BALANCE_UNEXPLAINED(
      "the entries do not add up to the balance", "an entry for the difference is added"),
  BALANCE_WITHOUT_USER("the balance belongs to no user", "left out"),
  ENTRY_WITHOUT_ORDER(
      "this entry belongs to no order", "copied as money that came in or was taken out"),
  ENTRY_WITHOUT_USER("the entry belongs to no user", "left out"),

  COUPON_BELOW_ZERO("fewer than 0 coupons are left", "none is left"),
  COUPON_TWICE(
      "the user has this coupon more than once", "copied as issued from a duplicate of the coupon"),
  COUPON_WITHOUT_USER("the issued coupon belongs to no user", "left out"),
  COUPON_DELETED("users have this coupon, but it was deleted", "copied, but nobody can use it"),
  COUPON_USED_TWICE(
      "the order has a coupon that another order used, or that its user does not have",
      "copied with the discount, but without the coupon"),
  COUPON_USED("the coupon is not marked as used, but an order has it", "copied as used"),

  COUPON_UNLIMITED("the coupon has no quantity", "a billion are left"),
  NO_PRICE("the option has no price", "it becomes 0, and the option is not for sale"),
  STOCK_BELOW_ZERO(
      "the stock is below zero", "it becomes 0, with a shortage that new stock covers first"),
  STOCK_SHORT(
      "open orders need more units than the stock has",
      "it becomes 0, with a shortage that cancellations and new stock cover first"),
  PRICE_BELOW_ZERO("the price is below zero", "it becomes 0, and the option is not for sale"),
  NOT_FOR_SALE("the product or option is hidden or deleted", "copied, but not for sale"),
  PRODUCT_DELETED("the option belongs to a deleted product", "the product is copied without name"),
  OPTION_DELETED("the item is of a deleted option", "the option is copied, but not for sale"),

  USER_DELETED("the user was deleted", "copied without a name"),
  ORDER_WITHOUT_USER("the order belongs to no user", "it goes to a user named Guest"),
  ORDER_WITHOUT_ITEMS("the order has no items", "an unnamed item is added"),
  ORDER_REFUNDED("the order is not cancelled, but its payment was returned", "copied as cancelled"),
  ORDER_PAID("the order is not marked as paid, but all its money is there", "copied as paid"),
  SHIPPED_UNPAID("the order is shipped, but not paid", "copied as an invoice that is still due"),
  PAYMENT_REPEATED("the same payment is there twice", "it counts once"),
  PAID_OUTSIDE(
      "the payment has no reference, and no entry of the balance belongs to it",
      "copied as a provider payment, with a reference made from the payment's id, so its refunds need an operator."
          + " If it was a voucher or points, say fromBalance(\"…\") with its method"),
  REFERENCE_SHARED(
      "several orders have the same payment",
      "a lookup by its reference finds only one of the orders"),
  ITEM_WITHOUT_ORDER("the item belongs to no order", "left out"),
  ITEM_EMPTY("quantity or price of the item is below zero, or it has no quantity", "left out"),
  PAYMENT_WITHOUT_ORDER("the payment belongs to no order", "left out");

  private final boolean isQuestion;
  private final String text;
  private final String answer;
  private final @Nullable String defaultHandling;

  /** Creates a problem that does not block the copy. */
  ImportProblem(String text, String solution) {
    this(false, text, solution, null);
  }

  /**
   * Creates a problem that blocks the copy.
   *
   * @param answer the instructions for resolving the problem
   * @param defaultHandling describes the default handling that the user can accept, or null if
   *     there is none
   */
  ImportProblem(String text, String answer, @Nullable String defaultHandling) {
    this(true, text, answer, defaultHandling);
  }

  ImportProblem(boolean isQuestion, String text, String answer, @Nullable String defaultHandling) {
    this.isQuestion = isQuestion;
    this.text = text;
    this.answer = answer;
    this.defaultHandling = defaultHandling;
  }

  /**
   * An occurrence of a problem. Its messages include details such as the table name or the status
   * value.
   *
   * @param name the name that the user passes to {@link ShopImport#accept}
   */
  record Cause(ImportProblem problem, String text, String answer, String name) {}

  /** Creates a {@code Cause} by formatting this problem's messages with the given arguments. */
  Cause of(Object... subject) {
    return new Cause(this, text.formatted(subject), answer.formatted(subject), name());
  }

  /**
   * Creates a {@code Cause} for one table or column. Accepting that cause does not accept the same
   * problem in other tables or columns.
   */
  Cause about(String subject) {
    Cause cause = of(subject);
    return new Cause(this, cause.text(), cause.answer(), name() + " " + subject);
  }

  /**
   * Validates a name passed to {@link ShopImport#accept}. The name must identify an {@link
   * AmountInterpretation}, a non-blocking problem, or a blocking problem that has a default
   * handling.
   */
  static String requireAcceptable(String name) {
    List<String> possible =
        Arrays.stream(values())
            .filter(problem -> problem.defaultHandling != null || !problem.isQuestion)
            .map(ImportProblem::name)
            .toList();
    boolean isInterpretation =
        AmountInterpretation.ALL.stream()
            .anyMatch(interpretation -> interpretation.name().equals(name));
    if (!isInterpretation && !possible.contains(name.split(" ", -1)[0])) {
      throw new IllegalArgumentException(name + " cannot be accepted, only " + possible);
    }
    return name;
  }

  boolean isQuestion() {
    return isQuestion;
  }

  /** Returns whether detecting this problem depends on the meaning of a status value. */
  boolean dependsOnStatus() {
    return switch (this) {
      case AMOUNTS_DIFFER, TAX_OF_FEE, SEVERAL_READINGS, ORDER_BELOW_ZERO, ORDER_WITHOUT_STATUS ->
          false;
      default -> true;
    };
  }

  /**
   * Describes how the import handles this problem if the user accepts it. Returns null if there is
   * no default handling.
   */
  @Nullable String defaultHandling() {
    return defaultHandling;
  }
}
