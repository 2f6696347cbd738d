package io.orderingengine.jdbi.imports;

import io.orderingengine.jdbi.imports.Vocabulary.Membership;
import io.orderingengine.spi.BalanceRow;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.Table;
import io.orderingengine.spi.UserRow;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Copies users one by one, each with their balance, coupons and orders. All tables are read in
 * parallel, so only one user's balance entries and coupons have to fit into memory, not the user's
 * whole history.
 */
record CustomerCopy(
    OldShop shop,
    Vocabulary.Reader words,
    Map<Long, CouponTerms> coupons,
    CatalogCopy catalog,
    Survey survey,
    OutsidePayments outside,
    RowWriter writer,
    NewIds ids) {
  void run() {
    try (RowCursor users = shop.byId(Table.USERS);
        RowCursor balances = shop.balances();
        RowCursor entries = shop.balanceEntries();
        RowCursor theirs = shop.issuedCoupons();
        RowCursor withCoupon = shop.ordersWithCoupon();
        RowCursor orders = shop.orders();
        RowCursor items = shop.ofOrders(Table.ORDER_ITEMS);
        RowCursor payments = shop.ofOrders(Table.PAYMENTS)) {
      users.of(0, RowCursor.END, Problem.NO_ID);
      balances.of(0, RowCursor.END, Problem.BALANCE_WITHOUT_USER);
      entries.of(0, RowCursor.END, Problem.ENTRY_WITHOUT_USER);
      theirs.of(0, RowCursor.END, Problem.COUPON_WITHOUT_USER);
      RowCursor[] all = {users, balances, entries, theirs, orders};
      while (RowCursor.first(all) != RowCursor.END) {
        long id = RowCursor.first(all);
        User user = add(id, shop.owner(id, Table.USERS, users), balances.of(id));
        var balance = new BalanceCopy(user.id(), entries.of(id), words, survey, writer, ids);
        var issued =
            new IssuedCouponCopy(
                user.id(), theirs.of(id), withCoupon.of(id), coupons, words, writer);
        while (orders.has(id)) {
          order(id, orders.take(), items, payments, balance, issued)
              .ifPresent(
                  order ->
                      new OrderCopy(order, catalog, outside, ids)
                          .run(user.id(), balance, issued, writer));
        }
        balance.finish(user.balance(), ids.beside(user.id()), user.since(), shop.findings());
      }
      items.of(RowCursor.END, 0, Problem.ITEM_WITHOUT_ORDER);
      payments.of(RowCursor.END, 0, Problem.PAYMENT_WITHOUT_ORDER);
    }
  }

  /** Reads an order with its items and payments. Returns empty if the order has no id. */
  private Optional<OldOrder> order(
      long owner,
      OldRow row,
      RowCursor items,
      RowCursor payments,
      BalanceCopy balance,
      IssuedCouponCopy issued) {
    List<OldRow> itsItems = items.of(owner, row.id(), Problem.ITEM_WITHOUT_ORDER);
    List<OldRow> itsPayments = payments.of(owner, row.id(), Problem.PAYMENT_WITHOUT_ORDER);
    if (row.id() == 0) {
      row.report(Problem.NO_ID);
      return Optional.empty();
    }
    if (owner == 0) {
      row.report(Problem.ORDER_WITHOUT_USER);
    }
    if (row.isDeleted() && words.isLive(row)) {
      String column = row.has("deleted_at") ? "deleted_at" : "deleted";
      boolean hasBoth = row.mayHave("deleted_at") && row.mayHave("deleted");
      String marks = hasBoth ? "\"deleted_at\", \"deleted\"" : "\"" + column + "\"";
      row.report(Problem.ORDER_DELETED.of(marks), column);
    }
    return Optional.of(
        new OldOrder(row, itsItems, itsPayments, balance, issued, words, survey, catalog, ids));
  }

  /** A copied user. */
  private record User(long id, long balance, Instant since) {}

  /**
   * Copies a user with their balance. A deleted user is copied without name or other personal data,
   * because a shop has to erase those.
   *
   * @param id 0 for the guest user, who gets all orders without a user
   */
  private User add(long id, OldRow user, List<OldRow> balances) {
    boolean isGone =
        user.isDeleted() || words.meaning(user, "status", Membership.class) == Membership.ENDED;
    OldRow known = isGone ? OldRow.missing(Table.USERS, shop.findings()) : user;
    if (isGone && id > 0) {
      shop.findings().add(Problem.USER_DELETED, Table.USERS, id);
    }
    Instant since = known.time("created_at", "modified_at");
    var row =
        new UserRow(
            id == 0 ? ids.beside(0) : id,
            id == 0 ? "Guest" : known.name("name"),
            known.text("email"),
            known.text("external_id"),
            since,
            known.time("modified_at", "created_at"));
    long balance = balance(balances);
    Instant changed =
        balances.isEmpty() ? since : balances.get(0).time("modified_at", "created_at");
    var own = new BalanceRow(row.id(), row.id(), balance, since, changed);
    Changes others = Changes.builder().insert(Table.BALANCES, own).build();
    writer.add(Table.USERS, row, others, 1);
    return new User(row.id(), balance, since);
  }

  private static long balance(List<OldRow> rows) {
    long sum = rows.stream().mapToLong(row -> row.amount("balance")).sum();
    if (rows.size() > 1) {
      rows.get(0).report(Problem.BALANCE_TWICE, sum, rows.get(0).money(sum) + " in all");
    }
    if (sum < 0) {
      rows.get(0).report(Problem.BALANCE_BELOW_ZERO, -sum, "balance = " + rows.get(0).money(sum));
    }
    return Math.max(0, sum);
  }
}
