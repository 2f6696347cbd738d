package io.orderingengine.order;

import io.orderingengine.support.Require;
import io.orderingengine.value.Money;
import io.orderingengine.value.Rejection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a cart would cost now, and everything that would reject it; see {@link Orders#quote}. The
 * amounts have the names of the {@link Order} that the cart would become. Immutable.
 *
 * <p>A cart with problems still has amounts. They include sold-out items, and leave out a coupon
 * that cannot be used. They also leave out an item that does not exist, or that makes the total
 * overflow; that item has no line.
 */
public final class Quote {
  private final List<QuoteLine> lines;
  private final Money couponDiscount;
  private final Money feeAmount;
  private final Money fromBalance;
  private final List<Rejection> problems;

  private Quote(
      List<QuoteLine> lines,
      Money couponDiscount,
      Money feeAmount,
      Money fromBalance,
      List<Rejection> problems) {
    this.lines = List.copyOf(lines);
    this.couponDiscount = Require.present("couponDiscount", couponDiscount);
    this.feeAmount = Require.present("feeAmount", feeAmount);
    this.fromBalance = Require.present("fromBalance", fromBalance);
    this.problems = List.copyOf(problems);
  }

  /** Creates a quote, for example as the answer of a mock. The other amounts follow from these. */
  public static Quote of(
      List<QuoteLine> lines,
      Money couponDiscount,
      Money feeAmount,
      Money fromBalance,
      List<Rejection> problems) {
    return new Quote(lines, couponDiscount, feeAmount, fromBalance, problems);
  }

  /** Returns the items, in the order of the cart. */
  public List<QuoteLine> lines() {
    return lines;
  }

  /** Returns the price of the items with their charges and the fee, before discounts. */
  public Money totalAmount() {
    return paymentAmount().plus(discountAmount());
  }

  /** Returns the sum of all discounts, including the coupon's. */
  public Money discountAmount() {
    return lines.stream().map(QuoteLine::discountShare).reduce(Money.ZERO, Money::plus);
  }

  /** Returns the coupon's part of {@link #discountAmount}. */
  public Money couponDiscount() {
    return couponDiscount;
  }

  /** Returns the order-level fee. */
  public Money feeAmount() {
    return feeAmount;
  }

  /** Returns what the customer pays in total. Pass it to {@link Checkout#expectPayment}. */
  public Money paymentAmount() {
    return lines.stream().map(QuoteLine::paymentAmount).reduce(feeAmount, Money::plus);
  }

  /** Returns the part of {@link #paymentAmount} that the order takes from the balance at once. */
  public Money fromBalance() {
    return fromBalance;
  }

  /** Returns the part of {@link #paymentAmount} that would be {@linkplain Order#toPay due}. */
  public Money fromProvider() {
    return paymentAmount().minus(fromBalance);
  }

  /** Returns everything that would reject the cart. The order would get the first rejection. */
  public List<Rejection> problems() {
    return problems;
  }

  /** Returns whether the cart has no {@link #problems}. */
  public boolean isAcceptable() {
    return problems.isEmpty();
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Quote that && components().equals(that.components());
  }

  @Override
  public int hashCode() {
    return components().hashCode();
  }

  private List<?> components() {
    return List.of(lines, couponDiscount, feeAmount, fromBalance, problems);
  }

  @Override
  public String toString() {
    return "Quote[lines=%s, couponDiscount=%s, feeAmount=%s, paymentAmount=%s, fromBalance=%s, problems=%s]"
        .formatted(lines, couponDiscount, feeAmount, paymentAmount(), fromBalance, problems);
  }
}
