package io.orderingengine.contract.model;

import io.orderingengine.contract.model.rules.ModelState.Order;
import io.orderingengine.contract.model.rules.ReferenceModel;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** Mutants of the model, each with one seeded bug in coupon changes or open payments. */
final class UnpaidOrderMutants {
  static final List<ModelMutant> ALL =
      List.of(
          new ModelMutant(
              "drops the application's discount with the coupon",
              "order",
              DropsApplicationDiscount::new),
          new ModelMutant("keeps the points above the new amount", "REFUND", KeepsPoints::new),
          new ModelMutant("does not wait for an open payment", "expired", NoGrace::new),
          new ModelMutant(
              "does not keep an order whose payment is in progress", "order", NotPostponed::new));

  private UnpaidOrderMutants() {}

  private static final class DropsApplicationDiscount extends ReferenceModel {
    DropsApplicationDiscount(Instant start, Duration unpaidFor) {
      super(start, unpaidFor);
    }

    @Override
    public long ownDiscount(Order order) {
      return 0;
    }
  }

  private static final class KeepsPoints extends ReferenceModel {
    KeepsPoints(Instant start, Duration unpaidFor) {
      super(start, unpaidFor);
    }

    @Override
    public void refundExcess(Order order, long excess) {}
  }

  private static final class NoGrace extends ReferenceModel {
    NoGrace(Instant start, Duration unpaidFor) {
      super(start, unpaidFor);
    }

    @Override
    public Duration gracePeriod() {
      return Duration.ZERO;
    }
  }

  private static final class NotPostponed extends ReferenceModel {
    NotPostponed(Instant start, Duration unpaidFor) {
      super(start, unpaidFor);
    }

    @Override
    public Instant postponed(Order order) {
      return order.expires;
    }
  }
}
