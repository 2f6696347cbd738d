package io.orderingengine.internal.audit;

import io.orderingengine.coupon.CouponTerms;
import io.orderingengine.internal.coupon.CouponProductRows;
import io.orderingengine.internal.coupon.CouponTermsEncoding;
import io.orderingengine.internal.order.model.CartPrice;
import io.orderingengine.internal.order.model.Line;
import io.orderingengine.spi.CouponProductRow;
import io.orderingengine.spi.CouponRow;
import io.orderingengine.spi.OrderItemRow;
import io.orderingengine.spi.OrderRows;
import io.orderingengine.spi.ProductOptionRow;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/** The audit rules for coupons that list products. Each of their orders is priced again. */
final class CouponProductAuditRules {
  private final StoreQueries queries;
  private final SumComparison lists;
  private final SumComparison products;
  private final SumComparison shares;
  private final Map<Long, CouponTerms> coupons = new HashMap<>();

  CouponProductAuditRules(SumComparisons comparisons, StoreQueries queries) {
    this.queries = queries;
    lists = comparisons.of("number of product lists of coupon");
    products = comparisons.of("number of listed products of coupon");
    shares = comparisons.of("discount share of order item");
  }

  /** A coupon has two lists if it both includes and excludes products. */
  void coupon(CouponRow row) {
    if (CouponTermsEncoding.listsProducts(row)) {
      coupons.put(row.id(), CouponTermsEncoding.decode(row));
      List<CouponProductRow> listed = queries.couponProducts(row.id());
      lists.expected(row.id(), 1);
      lists.actual(row.id(), listed.stream().map(CouponProductRow::isExcluded).distinct().count());
      products.expected(row.id(), listed.size());
      products.actual(
          row.id(),
          queries.find(Table.PRODUCTS, RowIds.of(listed, CouponProductRow::productId)).size());
    }
  }

  /** Reports a list that no checkout reads. Call it after all coupons. */
  void product(CouponProductRow row) {
    lists.actual(row.couponId(), coupons.containsKey(row.couponId()) ? 0 : 1);
  }

  void orders(List<OrderRows> chunk) {
    chunk.stream()
        .filter(rows -> coupons.containsKey(rows.order().couponId()))
        .collect(Collectors.groupingBy(rows -> Objects.requireNonNull(rows.order().couponId())))
        .forEach(this::ordersOf);
  }

  private void ordersOf(long couponId, List<OrderRows> orders) {
    List<CouponProductRow> listed = queries.couponProducts(couponId);
    List<OrderItemRow> items = orders.stream().flatMap(rows -> rows.items().stream()).toList();
    List<ProductOptionRow> options =
        RowIds.of(items, OrderItemRow::productDetailId)
            .chunks()
            .flatMap(ids -> queries.find(Table.PRODUCT_OPTIONS, ids).stream())
            .toList();
    Set<Long> eligible =
        listed.isEmpty()
            ? Set.of()
            : CouponProductRows.eligible(CouponProductRows.decode(listed), options);
    orders.forEach(rows -> order(rows, Objects.requireNonNull(coupons.get(couponId)), eligible));
  }

  private void order(OrderRows rows, CouponTerms terms, Set<Long> eligible) {
    List<OrderItemRow> items = rows.items();
    var price = new CartPrice(items.size());
    try {
      for (OrderItemRow item : items) {
        long own = Objects.requireNonNullElse(item.ownDiscount(), 0L);
        price.addLine(item.productDetailId(), item.unitPrice(), item.quantity(), own, 0);
      }
      price.discountOrder(Objects.requireNonNullElse(rows.order().ownDiscount(), 0L));
      price.deductCoupon(terms, eligible);
      List<Line.Price> lines = price.lines();
      for (int i = 0; i < items.size(); i++) {
        shares.expected(items.get(i).id(), lines.get(i).discountShare());
      }
    } catch (ArithmeticException corruptAmounts) {
      // The stored shares below then have nothing to match, and are reported.
    }
    items.forEach(item -> shares.actual(item.id(), item.discountShare()));
  }
}
