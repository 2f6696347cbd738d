package io.orderingengine.jdbi.imports;

import io.orderingengine.coupon.IssuedCouponStatus;
import io.orderingengine.jdbi.imports.ColumnValues.Example;
import io.orderingengine.jdbi.imports.Vocabulary.Sale;
import io.orderingengine.spi.Table;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jdbi.v3.core.Handle;

/**
 * Decides which of the columns that a given SELECT omits are worth a question. The author of the
 * SELECT has already chosen its columns, so an unrecognized name is no reason to ask: the name and
 * a value must both show that the column can change money, stock or an entitlement.
 *
 * @param selected the table as the SELECT returns it
 * @param whole the table that the SELECT reads, with all its columns
 */
record OmittedColumns(OldTable selected, OldTable whole, Handle handle) {
  /** Returns a value of an omitted column that is worth a question, if there is one. */
  Optional<Example> example(ShopColumn column) {
    var values = new ColumnValues(whole, column, handle);
    Table<?> table = whole.table();
    if (ColumnWords.isLabel(table, column)) {
      return Optional.empty();
    }
    if (Remainder.isLeft(table, column)) {
      return selectsRemainder() || isCopied(values)
          ? Optional.empty()
          : values.any(ColumnValues::isNumeral);
    }
    if (Remainder.isConsumed(table, column)) {
      return mayBeTotal() ? nonZero(values) : Optional.empty();
    }
    if (table == Table.PRODUCT_OPTIONS && ColumnWords.matches("sold", column.name())) {
      boolean isInitial = selects(OmittedColumns::isTotal) && mayBeTotal();
      return isInitial ? nonZero(values) : Optional.empty();
    }
    return whole.columns().entrySet().stream()
        .filter(each -> each.getValue().equals(column))
        .map(Map.Entry::getKey)
        .findFirst()
        .map(known -> known(known, values))
        .orElseGet(() -> unknown(values));
  }

  private Optional<Example> known(KnownColumn known, ColumnValues values) {
    if (selected.has(known.name())) {
      return Optional.empty();
    }
    List<String> substitutes = ColumnWords.substitutes(whole.table(), known);
    if (substitutes == null) {
      return known.type() == KnownColumn.Meaning.AMOUNT ? unknown(values) : Optional.empty();
    }
    return substitutes.stream().anyMatch(selected::has) ? Optional.empty() : limit(known, values);
  }

  /** Returns a value of a known column that restricts its row. */
  private Optional<Example> limit(KnownColumn known, ColumnValues values) {
    boolean isTime = values.column().isTime();
    return switch (known.type()) {
      case ID, AMOUNT, COUNT -> nonZero(values);
      case TIME -> isTime ? values.past() : nonZero(values);
      case END -> isTime ? values.past() : Optional.empty();
      case FLAG ->
          known.name().equals("visible") ? values.any(ColumnValues::isNo) : nonZero(values);
      case TEXT -> values.any(this::isClosed);
    };
  }

  /** Whether a status ends a coupon. An unknown status of an issued coupon may mean used. */
  private boolean isClosed(String status) {
    Vocabulary words = Vocabulary.usual();
    return whole.table() == Table.ISSUED_COUPONS
        ? !words.means(status, IssuedCouponStatus.ISSUED) && !ColumnValues.isNo(status)
        : words.means(status, Sale.CLOSED) || words.means(status, IssuedCouponStatus.EXPIRED);
  }

  private Optional<Example> unknown(ColumnValues values) {
    ShopColumn column = values.column();
    Table<?> table = whole.table();
    if (ColumnWords.isSwitch(table, column)) {
      boolean isCoupon = table == Table.COUPONS || table == Table.ISSUED_COUPONS;
      return isCoupon || column.isNumber() ? values.any(ColumnValues::isNo) : Optional.empty();
    }
    return column.isNumber() && ColumnWords.matters(table, column)
        ? nonZero(values)
        : Optional.empty();
  }

  private static Optional<Example> nonZero(ColumnValues values) {
    return values.column().isNumber()
        ? values.first("<> 0")
        : values.any(value -> !ColumnValues.isNo(value));
  }

  /** Whether a remainder adds up to what the SELECT returns. The rows cannot be paired by id. */
  private boolean isCopied(ColumnValues remainder) {
    ShopColumn counter = Remainder.counter(selected);
    if (counter == null) {
      return remainder.any(value -> !ColumnValues.isYes(value)).isEmpty();
    }
    return remainder.column().isNumber()
        && remainder.sum().compareTo(new ColumnValues(selected, counter, handle).sum()) == 0;
  }

  /** Whether the SELECT reads a remainder. A name such as "available" may be a flag instead. */
  private boolean selectsRemainder() {
    return Remainder.isExplicit(selected)
        || selects(column -> isLeft(column) && !ColumnWords.isSwitch(whole.table(), column));
  }

  /**
   * Whether the SELECT may return a total instead of a remainder. It does not if it subtracts the
   * consumed part, omits a coupon's total, or agrees with a remainder in the table.
   */
  private boolean mayBeTotal() {
    boolean omitsTotal =
        whole.table() == Table.COUPONS
            && whole.shopColumns().anyMatch(OmittedColumns::isTotal)
            && !selects(OmittedColumns::isTotal);
    return !selectsRemainder()
        && !omitsTotal
        && !selects(column -> Remainder.isConsumed(whole.table(), column))
        && whole
            .shopColumns()
            .filter(this::isLeft)
            .noneMatch(column -> isCopied(new ColumnValues(whole, column, handle)));
  }

  private boolean isLeft(ShopColumn column) {
    return Remainder.isLeft(whole.table(), column);
  }

  private static boolean isTotal(ShopColumn column) {
    return ColumnWords.matches("total", column.name());
  }

  /** Whether the SELECT mentions a column of this kind. */
  private boolean selects(Predicate<ShopColumn> kind) {
    return whole.shopColumns().filter(kind).anyMatch(column -> column.isIn(selected.rows()));
  }
}
