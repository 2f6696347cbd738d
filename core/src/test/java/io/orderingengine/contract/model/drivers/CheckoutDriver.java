package io.orderingengine.contract.model.drivers;

import io.orderingengine.contract.model.Call;
import io.orderingengine.contract.model.RejectionFormatter;
import io.orderingengine.contract.model.ResultFormat;
import io.orderingengine.contract.model.drivers.EntityNumbers.Kind;
import io.orderingengine.contract.model.rules.ModelTax;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.CreditNote;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.Orders;
import io.orderingengine.order.Quote;
import io.orderingengine.order.QuoteLine;
import io.orderingengine.order.TaxBreakdown;
import io.orderingengine.order.TaxedAmount;
import io.orderingengine.order.UserOrders;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Outcome;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Executes each {@link Call.OnCheckout} on the real engine.
 *
 * @param accepted formats the order that a command returns
 */
record CheckoutDriver(
    Orders orders,
    EntityNumbers numbers,
    RejectionFormatter rejections,
    Function<Order, String> accepted) {

  Supplier<String> execute(Call.OnCheckout call) {
    if (call instanceof Call.Cart c) {
      return format(c.claim() != null, new OrderDriver(orders, numbers).order(c));
    } else if (call instanceof Call.ChangeMetadata c) {
      return format(false, change(c));
    } else if (call instanceof Call.FindTax c) {
      String tax = findTax(c);
      return () -> tax;
    } else if (call instanceof Call.ClaimCoupon c) {
      return format(true, claim(c));
    } else if (call instanceof Call.PayWithCoupon c) {
      return format(c.isClaim(), c.isClaim() ? payWithClaim(c) : payWithIssued(c));
    }
    String answer = call instanceof Call.Quote c ? quote(c.cart()) : find((Call.FindMetadata) call);
    return () -> answer;
  }

  private Supplier<String> format(boolean isClaim, Outcome<Order> outcome) {
    return () -> ResultFormat.withoutClaimedId(isClaim, outcome.fold(accepted, rejections::text));
  }

  private String quote(Call.Cart c) {
    Checkout cart = new OrderDriver(orders, numbers).cart(c);
    Quote quote = c.order().paysNow() ? orders.quote(cart) : orders.quotePlace(cart);
    String answer =
        ResultFormat.line(
            "quote",
            quote.lines().stream().map(this::line).toList(),
            quote.totalAmount(),
            quote.discountAmount(),
            quote.couponDiscount(),
            quote.feeAmount(),
            quote.paymentAmount(),
            quote.fromBalance(),
            quote.fromProvider(),
            quote.tax() == null ? null : tax(quote.tax(), List.of()),
            quote.problems().isEmpty() ? null : rejections.text(quote.problems().get(0)));
    return ResultFormat.withoutClaimedId(c.claim() != null, answer);
  }

  private String line(QuoteLine l) {
    long option = numbers.number(Kind.OPTION, l.optionId().value());
    return ResultFormat.line(
        l.name(), option, l.unitPrice(), l.quantity(), l.discountShare(), l.charge());
  }

  private String findTax(Call.FindTax c) {
    OrderId id = id(c.order());
    return (c.user() == null ? orders.details(id) : own(c.user()).details(id))
        .filter(details -> details.tax() != null)
        .map(
            details ->
                tax(details.tax(), details.creditNotes().stream().map(CreditNote::tax).toList()))
        .orElse(ResultFormat.NOTHING);
  }

  private static String tax(TaxBreakdown order, Collection<TaxBreakdown> refunds) {
    return ResultFormat.line(
        "tax",
        order.pricesIncludeTax(),
        taxed(order.lines()),
        order.fee().tax(),
        taxed(order.rates()),
        refunds.stream().map(refund -> taxed(refund.rates())).toList());
  }

  private static List<ModelTax.Taxed> taxed(List<TaxedAmount> amounts) {
    return amounts.stream()
        .map(a -> new ModelTax.Taxed(a.percent(), a.gross().amount(), a.tax().amount()))
        .toList();
  }

  /** Reads an order's metadata on its own and as part of a page, which must agree. */
  private String find(Call.FindMetadata c) {
    OrderId id = id(c.order());
    List<OrderId> page = List.of(id(c.order() + 1), id);
    Map<String, String> single =
        c.user() == null ? orders.metadata(id) : own(c.user()).metadata(id);
    Map<String, String> paged =
        (c.user() == null ? orders.metadata(page) : own(c.user()).metadata(page)).get(id);
    return ResultFormat.line("metadata", single) + (single.equals(paged) ? "" : " paged " + paged);
  }

  private Outcome<Order> change(Call.ChangeMetadata c) {
    return c.user() == null
        ? orders.changeMetadata(id(c.order()), c.changes())
        : own(c.user()).changeMetadata(id(c.order()), c.changes());
  }

  private Outcome<Order> claim(Call.ClaimCoupon c) {
    CouponId coupon = CouponId.of(numbers.id(Kind.COUPON, c.coupon()));
    return c.user() == null
        ? orders.claimCoupon(id(c.order()), coupon)
        : own(c.user()).claimCoupon(id(c.order()), coupon);
  }

  private Outcome<Order> payWithClaim(Call.PayWithCoupon c) {
    CouponId coupon = CouponId.of(numbers.id(Kind.COUPON, c.coupon()));
    return c.user() == null
        ? orders.payWithCoupon(id(c.order()), coupon, c.key())
        : own(c.user()).payWithCoupon(id(c.order()), coupon, c.key());
  }

  private Outcome<Order> payWithIssued(Call.PayWithCoupon c) {
    IssuedCouponId coupon = IssuedCouponId.of(numbers.id(Kind.ISSUED, c.coupon()));
    return c.user() == null
        ? orders.payWithCoupon(id(c.order()), coupon, c.key())
        : own(c.user()).payWithCoupon(id(c.order()), coupon, c.key());
  }

  private UserOrders own(long user) {
    return orders.forUser(UserId.of(numbers.id(Kind.USER, user)));
  }

  private OrderId id(long number) {
    return OrderId.of(numbers.id(Kind.ORDER, number));
  }
}
