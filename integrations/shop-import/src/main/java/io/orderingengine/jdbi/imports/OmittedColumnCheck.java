package io.orderingengine.jdbi.imports;

import io.orderingengine.coupon.IssuedCouponStatus;
import io.orderingengine.jdbi.imports.ColumnSampler.Example;
import io.orderingengine.jdbi.imports.StatusVocabulary.Sale;
import io.orderingengine.spi.Table;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jdbi.v3.core.Handle;

/**
 * Decides whether the import should ask about a column that a custom SELECT omits. The omission may
 * be deliberate, so an unrecognized column name alone raises no question. Both the column's name
 * and at least one of its values must indicate an effect on money, stock or an entitlement.
 *
 * @param selected the table as returned by the SELECT
 * @param whole the underlying table, with all its columns
 */
record OmittedColumnCheck(SourceTable selected, SourceTable whole, Handle handle) {
  /**
   * Returns a sample value that shows why the omitted column matters, or empty if the column is
   * harmless.
   */
  Optional<Example> example(SourceColumn column) {
    var values = new ColumnSampler(whole, column, handle);
    Table<?> table = whole.table();
    if (ColumnRelevance.isInformational(table, column)) {
      return Optional.empty();
    }
    if (RemainingQuantityColumns.isRemaining(table, column)) {
      return selectsRemainder() || isCopied(values)
          ? Optional.empty()
          : values.any(ColumnSampler::isNumeral);
    }
    if (RemainingQuantityColumns.isConsumed(table, column)) {
      return mayBeTotal() ? nonZero(values) : Optional.empty();
    }
    if (table == Table.PRODUCT_OPTIONS && ColumnRelevance.matches("sold", column.name())) {
      boolean isInitial = selects(OmittedColumnCheck::isTotal) && mayBeTotal();
      return isInitial ? nonZero(values) : Optional.empty();
    }
    return whole.columns().entrySet().stream()
        .filter(each -> each.getValue().equals(column))
        .map(Map.Entry::getKey)
        .findFirst()
        .map(known -> known(known, values))
        .orElseGet(() -> unknown(values));
  }

  private Optional<Example> known(KnownColumn known, ColumnSampler values) {
    if (selected.has(known.name())) {
      return Optional.empty();
    }
    List<String> substitutes = ColumnRelevance.substitutes(whole.table(), known);
    if (substitutes == null) {
      return known.type() == KnownColumn.ValueType.AMOUNT ? unknown(values) : Optional.empty();
    }
    return substitutes.stream().anyMatch(selected::has) ? Optional.empty() : limit(known, values);
  }

  /**
   * Returns a sample value that imposes a restriction, such as a past expiry date or a nonzero
   * limit.
   */
  private Optional<Example> limit(KnownColumn known, ColumnSampler values) {
    boolean isTime = values.column().isTime();
    return switch (known.type()) {
      case ID, AMOUNT, COUNT -> nonZero(values);
      case TIME -> isTime ? values.past() : nonZero(values);
      case END -> isTime ? values.past() : Optional.empty();
      case FLAG ->
          known.name().equals("visible") ? values.any(ColumnSampler::isNo) : nonZero(values);
      case TEXT -> values.any(this::isClosed);
    };
  }

  /**
   * Returns whether a status makes a coupon unusable. For an issued coupon, an unknown status is
   * treated as unusable, because it might mean "used".
   */
  private boolean isClosed(String status) {
    StatusVocabulary words = StatusVocabulary.builtIn();
    return whole.table() == Table.ISSUED_COUPONS
        ? !words.means(status, IssuedCouponStatus.ISSUED) && !ColumnSampler.isNo(status)
        : words.means(status, Sale.CLOSED) || words.means(status, IssuedCouponStatus.EXPIRED);
  }

  private Optional<Example> unknown(ColumnSampler values) {
    SourceColumn column = values.column();
    Table<?> table = whole.table();
    if (ColumnRelevance.isEnablingFlag(table, column)) {
      boolean isCoupon = table == Table.COUPONS || table == Table.ISSUED_COUPONS;
      return isCoupon || column.isNumber() ? values.any(ColumnSampler::isNo) : Optional.empty();
    }
    return column.isNumber() && ColumnRelevance.matters(table, column)
        ? nonZero(values)
        : Optional.empty();
  }

  private static Optional<Example> nonZero(ColumnSampler values) {
    return values.column().isNumber()
        ? values.first("<> 0")
        : values.any(value -> !ColumnSampler.isNo(value));
  }

  /**
   * Returns whether the SELECT already returns the same quantities as the omitted column {@code
   * remainder}. Compares only the sums, because the rows cannot be paired by id.
   */
  private boolean isCopied(ColumnSampler remainder) {
    SourceColumn counter = RemainingQuantityColumns.quantityColumn(selected);
    if (counter == null) {
      return remainder.any(value -> !ColumnSampler.isYes(value)).isEmpty();
    }
    return remainder.column().isNumber()
        && remainder.sum().compareTo(new ColumnSampler(selected, counter, handle).sum()) == 0;
  }

  /**
   * Returns whether the SELECT reads a column that holds the remaining quantity. Ignores columns
   * with names such as "available", because they might be boolean flags.
   */
  private boolean selectsRemainder() {
    return RemainingQuantityColumns.isExplicit(selected)
        || selects(
            column -> isLeft(column) && !ColumnRelevance.isEnablingFlag(whole.table(), column));
  }

  /**
   * Returns whether the SELECT might return the total quantity instead of the remaining quantity.
   * This is ruled out in each of these cases:
   *
   * <ul>
   *   <li>The SELECT reads the remaining or the consumed quantity.
   *   <li>The SELECT omits the column that holds a coupon's total quantity.
   *   <li>The selected quantities equal those of a column that holds the remaining quantity.
   * </ul>
   */
  private boolean mayBeTotal() {
    boolean omitsTotal =
        whole.table() == Table.COUPONS
            && whole.sourceColumns().anyMatch(OmittedColumnCheck::isTotal)
            && !selects(OmittedColumnCheck::isTotal);
    return !selectsRemainder()
        && !omitsTotal
        && !selects(column -> RemainingQuantityColumns.isConsumed(whole.table(), column))
        && whole
            .sourceColumns()
            .filter(this::isLeft)
            .noneMatch(column -> isCopied(new ColumnSampler(whole, column, handle)));
  }

  private boolean isLeft(SourceColumn column) {
    return RemainingQuantityColumns.isRemaining(whole.table(), column);
  }

  private static boolean isTotal(SourceColumn column) {
    return ColumnRelevance.matches("total", column.name());
  }

  /** Returns whether the SELECT mentions a column that matches the predicate. */
  private boolean selects(Predicate<SourceColumn> kind) {
    return whole
        .sourceColumns()
        .filter(kind)
        .anyMatch(column -> column.isIn(selected.fromClause()));
  }
}
