package io.orderingengine.contract.model;

import io.orderingengine.contract.model.ModelRows.Order;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** Mutants of the model, each with one seeded bug in coupon changes or open payments. */
final class BentUnpaid {
  static final List<BentMoney> ALL =
      List.of(
          new BentMoney("drops the application's discount with the coupon", "order", Drops::new),
          new BentMoney("keeps the points above the new amount", "REFUND", KeepsPoints::new),
          new BentMoney("does not wait for an open payment", "expired", NoGrace::new),
          new BentMoney(
              "does not keep an order whose payment is in progress", "order", NotPostponed::new));

  private BentUnpaid() {}

  private static final class Drops extends Model {
    Drops(Instant start, Duration unpaidFor) {
      super(start, unpaidFor);
    }

    @Override
    long ownDiscount(Order order) {
      return 0;
    }
  }

  private static final class KeepsPoints extends Model {
    KeepsPoints(Instant start, Duration unpaidFor) {
      super(start, unpaidFor);
    }

    @Override
    void refundExcess(Order order, long excess) {}
  }

  private static final class NoGrace extends Model {
    NoGrace(Instant start, Duration unpaidFor) {
      super(start, unpaidFor);
    }

    @Override
    Duration gracePeriod() {
      return Duration.ZERO;
    }
  }

  private static final class NotPostponed extends Model {
    NotPostponed(Instant start, Duration unpaidFor) {
      super(start, unpaidFor);
    }

    @Override
    Instant postponed(Order order) {
      return order.expires;
    }
  }
}
