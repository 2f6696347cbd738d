package io.orderingengine.order;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.support.Require;
import io.orderingengine.value.Money;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What one credit note {@linkplain Orders#grantRefund refunds}: any of returned units, price
 * reductions and the fee. Amounts are what the customer gets, including tax. Immutable.
 *
 * <pre>{@code
 * NewRefund.empty().item(ReturnedItem.discarded(tableId, 1)).remainingFee()
 * }</pre>
 */
public final class NewRefund {
  private final List<ReturnedItem> items;
  private final Map<ProductOptionId, Money> reductions;
  private final @Nullable Money fee;

  private NewRefund(
      List<ReturnedItem> items, Map<ProductOptionId, Money> reductions, @Nullable Money fee) {
    Require.within(0, Checkout.MAX_ITEMS, "items", items.size());
    Require.within(0, Checkout.MAX_ITEMS, "reductions", reductions.size());
    this.items = items;
    this.reductions = reductions;
    this.fee = fee;
  }

  /** Returns a refund of nothing. Add at least one part. */
  public static NewRefund empty() {
    return new NewRefund(List.of(), Map.of(), Money.ZERO);
  }

  /** Returns a copy that also takes these units back. */
  public NewRefund item(ReturnedItem item) {
    return items(List.of(Require.present("item", item)));
  }

  /** Returns a copy that also takes all these units back. */
  public NewRefund items(List<ReturnedItem> more) {
    List<ReturnedItem> all = new ArrayList<>(items);
    Require.present("items", more).forEach(item -> all.add(Require.present("items", item)));
    return new NewRefund(List.copyOf(all), reductions, fee);
  }

  /** Returns the units that come back. */
  public List<ReturnedItem> items() {
    return items;
  }

  /**
   * Returns a copy that also lowers the price of the units of an option that the customer keeps.
   *
   * @param amount for all those units together, which share it by their value; zero adds nothing
   */
  public NewRefund addReduction(ProductOptionId optionId, Money amount) {
    long earlier =
        reductions.getOrDefault(Require.present("optionId", optionId), Money.ZERO).amount();
    Require.within(
        0, Long.MAX_VALUE - earlier, "amount", Require.present("amount", amount).amount());
    Map<ProductOptionId, Money> all =
        new TreeMap<>(Comparator.comparingLong(ProductOptionId::value));
    all.putAll(reductions);
    all.merge(optionId, amount, Money::plus);
    return amount.isPositive() ? new NewRefund(items, Collections.unmodifiableMap(all), fee) : this;
  }

  /** Returns the reductions, in the sequence of their options' ids. */
  public Map<ProductOptionId, Money> reductions() {
    return reductions;
  }

  /**
   * Returns a copy that refunds this amount of the order's fee, instead of any that was set before.
   */
  public NewRefund fee(Money amount) {
    Require.notNegative("amount", Require.present("amount", amount).amount());
    return new NewRefund(items, reductions, amount);
  }

  /**
   * Returns how much of the fee to refund: zero by default, or null for {@linkplain #remainingFee
   * all that remains}.
   */
  public @Nullable Money fee() {
    return fee;
  }

  /**
   * Returns a copy that refunds what is left of the order's fee. That may be nothing if the refund
   * has another part.
   */
  public NewRefund remainingFee() {
    return new NewRefund(items, reductions, null);
  }

  @Override
  public String toString() {
    return "NewRefund[items=%s, reductions=%s, fee=%s]"
        .formatted(items, reductions, fee == null ? "remaining" : fee);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof NewRefund that
        && items.equals(that.items)
        && reductions.equals(that.reductions)
        && Objects.equals(fee, that.fee);
  }

  @Override
  public int hashCode() {
    return Objects.hash(items, reductions, fee);
  }
}
