package io.orderingengine.jdbi.imports;

import io.orderingengine.jdbi.imports.StatusVocabulary.Membership;
import io.orderingengine.spi.BalanceRow;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.Table;
import io.orderingengine.spi.UserRow;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Copies users one at a time, each with their balance, coupons and orders. All source tables are
 * streamed in user order, so only the current user's balance entries and coupons must fit in
 * memory.
 */
record CustomerCopier(
    SourceShopReader shop,
    StatusVocabulary.StatusReader statuses,
    Map<Long, CopiedCoupon> coupons,
    CatalogCopier catalog,
    OrderAnalysis analysis,
    ProviderPaymentCopier providerPayments,
    BatchingRowWriter writer,
    ImportIdGenerator ids) {
  void run() {
    try (SourceRowCursor users = shop.byId(Table.USERS);
        SourceRowCursor balances = shop.balances();
        SourceRowCursor entries = shop.balanceEntries();
        SourceRowCursor issuedCoupons = shop.issuedCoupons();
        SourceRowCursor withCoupon = shop.ordersWithCoupon();
        SourceRowCursor orders = shop.orders();
        SourceRowCursor items = shop.ofOrders(Table.ORDER_ITEMS);
        SourceRowCursor payments = shop.ofOrders(Table.PAYMENTS)) {
      users.takeAll(0, SourceRowCursor.END, ImportProblem.NO_ID);
      balances.takeAll(0, SourceRowCursor.END, ImportProblem.BALANCE_WITHOUT_USER);
      entries.takeAll(0, SourceRowCursor.END, ImportProblem.ENTRY_WITHOUT_USER);
      issuedCoupons.takeAll(0, SourceRowCursor.END, ImportProblem.COUPON_WITHOUT_USER);
      SourceRowCursor[] all = {users, balances, entries, issuedCoupons, orders};
      while (SourceRowCursor.lowestOwner(all) != SourceRowCursor.END) {
        long id = SourceRowCursor.lowestOwner(all);
        SourceRow owner = shop.owner(id, Table.USERS, users);
        CopiedUser user = add(id, owner, balances.takeAll(id));
        var balance =
            new BalanceCopier(user.id(), entries.takeAll(id), statuses, analysis, writer, ids);
        var issued =
            new IssuedCouponCopier(
                user.id(),
                issuedCoupons.takeAll(id),
                withCoupon.takeAll(id),
                coupons,
                statuses,
                writer);
        while (orders.has(id)) {
          order(id, orders.take(), items, payments, balance, issued)
              .ifPresent(
                  order ->
                      new OrderCopier(order, catalog, providerPayments, ids)
                          .run(user.id(), balance, issued, writer));
        }
        balance.finish(
            oldId(user.id(), owner),
            user.balance(),
            ids.derivedFrom(user.id()),
            user.since(),
            shop.findings());
      }
      items.takeAll(SourceRowCursor.END, 0, ImportProblem.ITEM_WITHOUT_ORDER);
      payments.takeAll(SourceRowCursor.END, 0, ImportProblem.PAYMENT_WITHOUT_ORDER);
    }
  }

  /** Reads an order with its items and payments. Returns empty if the order has no id. */
  private Optional<SourceOrder> order(
      long owner,
      SourceRow row,
      SourceRowCursor items,
      SourceRowCursor payments,
      BalanceCopier balance,
      IssuedCouponCopier issued) {
    List<SourceRow> orderItems = items.takeAll(owner, row.id(), ImportProblem.ITEM_WITHOUT_ORDER);
    List<SourceRow> orderPayments =
        payments.takeAll(owner, row.id(), ImportProblem.PAYMENT_WITHOUT_ORDER);
    if (row.id() == 0) {
      row.report(ImportProblem.NO_ID);
      return Optional.empty();
    }
    if (owner == 0) {
      row.report(ImportProblem.ORDER_WITHOUT_USER);
    }
    if (row.isDeleted() && statuses.isLive(row)) {
      String column = row.has("deleted_at") ? "deleted_at" : "deleted";
      boolean hasBoth = row.hasColumn("deleted_at") && row.hasColumn("deleted");
      String marks = hasBoth ? "\"deleted_at\", \"deleted\"" : "\"" + column + "\"";
      row.report(ImportProblem.ORDER_DELETED.of(marks), column);
    }
    return Optional.of(
        new SourceOrder(
            row, orderItems, orderPayments, balance, issued, statuses, analysis, catalog, ids));
  }

  private static String oldId(long id, SourceRow user) {
    return user.isMissing() ? Long.toString(id) : user.oldId();
  }

  private record CopiedUser(long id, long balance, Instant since) {}

  /**
   * Copies a user and their balance. A deleted user is copied without personal data, because shops
   * must erase such data.
   *
   * @param id the user's id, or 0 for the guest user, who owns all orders that have no user
   */
  private CopiedUser add(long id, SourceRow user, List<SourceRow> balances) {
    boolean isDeleted =
        user.isDeleted() || statuses.meaning(user, "status", Membership.class) == Membership.ENDED;
    SourceRow known = isDeleted ? SourceRow.missing(Table.USERS, shop.findings()) : user;
    if (isDeleted && id > 0) {
      shop.findings().add(ImportProblem.USER_DELETED, Table.USERS, oldId(id, user));
    }
    Instant since = known.time("created_at", "modified_at");
    var row =
        new UserRow(
            id == 0 ? ids.derivedFrom(0) : id,
            id == 0 ? "Guest" : known.textOrEmpty("name"),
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
    return new CopiedUser(row.id(), balance, since);
  }

  private static long balance(List<SourceRow> rows) {
    long sum = rows.stream().mapToLong(row -> row.amount("balance")).sum();
    if (rows.size() > 1) {
      rows.get(0).report(ImportProblem.BALANCE_TWICE, sum, rows.get(0).money(sum) + " in all");
    }
    if (sum < 0) {
      rows.get(0)
          .report(ImportProblem.BALANCE_BELOW_ZERO, -sum, "balance = " + rows.get(0).money(sum));
    }
    return Math.max(0, sum);
  }
}
