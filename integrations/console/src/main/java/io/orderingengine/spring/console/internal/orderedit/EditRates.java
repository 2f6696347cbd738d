package io.orderingengine.spring.console.internal.orderedit;

import io.orderingengine.catalog.Product;
import io.orderingengine.catalog.ProductId;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.order.CheckoutItem;
import io.orderingengine.order.NewEdit;
import io.orderingengine.order.OrderDetails;
import io.orderingengine.order.OrderLine;
import io.orderingengine.order.TaxBreakdown;
import io.orderingengine.order.TaxRates;
import io.orderingengine.spring.console.internal.order.OrderForm;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.text.InvalidInputException;
import io.orderingengine.spring.console.internal.text.Message;
import io.orderingengine.value.Money;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The tax rates of an edit. The console has none of its own, so it takes the order's, and asks for
 * those of other products.
 *
 * @param tax the order's tax, or null if it has no rates
 */
record EditRates(
    PageContext context,
    @Nullable TaxBreakdown tax,
    Map<ProductOptionId, BigDecimal> ofOptions,
    Map<ProductId, BigDecimal> ofProducts) {
  private static final Pattern PERCENT = Pattern.compile("(\\d{1,2}(?:[.,]\\d{1,4})?) ?%?");

  static EditRates read(OrderForm form, Map<ProductOptionId, Product> products) {
    OrderDetails details = form.engine().orders().details(form.order().id()).orElseThrow();
    Map<ProductOptionId, BigDecimal> ofOptions = new HashMap<>();
    Map<ProductId, BigDecimal> ofProducts = new HashMap<>();
    for (OrderLine line : details.lines()) {
      BigDecimal percent = line.taxPercent();
      Product product = products.get(line.optionId());
      if (percent != null && product != null) {
        ofOptions.putIfAbsent(line.optionId(), percent);
        ofProducts.putIfAbsent(product.id(), percent);
      }
    }
    return new EditRates(form.context(), details.tax(), ofOptions, ofProducts);
  }

  boolean areNeeded() {
    return tax != null;
  }

  boolean needsFeeRate() {
    return tax != null && !tax.fee().gross().isPositive();
  }

  /** Returns the rate in a field, or else the rate that the order has for the option's product. */
  BigDecimal of(ProductOption option, String field) {
    BigDecimal known = ofOptions.getOrDefault(option.id(), ofProducts.get(option.productId()));
    return known == null || !context.parameter(field).isEmpty() ? entered(field) : known;
  }

  private BigDecimal entered(String field) {
    Matcher text = PERCENT.matcher(context.parameter(field));
    if (!text.matches()) {
      throw new InvalidInputException(field, context.translate(Message.EDIT_RATE_MISSING));
    }
    return new BigDecimal(text.group(1).replace(',', '.'));
  }

  /** Gives the edit its rates. Options that the map lacks are the order's own. */
  NewEdit applyTo(NewEdit edit, Map<ProductOptionId, BigDecimal> percents, String feeField) {
    if (tax == null) {
      return edit;
    }
    boolean asksForFee =
        edit.fee().isPositive() && (needsFeeRate() || !context.parameter(feeField).isEmpty());
    TaxRates rates = like(tax, asksForFee ? entered(feeField) : tax.fee().percent());
    for (CheckoutItem item : edit.added()) {
      BigDecimal percent = percents.getOrDefault(item.optionId(), ofOptions.get(item.optionId()));
      rates = rates.percentFor(item.optionId(), Objects.requireNonNull(percent));
    }
    return edit.tax(rates);
  }

  /** Returns an edit that only the order's state can reject. */
  NewEdit smallestEdit() {
    NewEdit edit = NewEdit.empty().addFee(Money.of(1));
    return tax == null ? edit : edit.tax(like(tax, BigDecimal.ZERO));
  }

  private static TaxRates like(TaxBreakdown order, BigDecimal percent) {
    return order.pricesIncludeTax()
        ? TaxRates.percentIncluded(percent)
        : TaxRates.percentAdded(percent);
  }
}
