package io.orderingengine.contract.model;

import io.orderingengine.contract.model.ModelRows.Order;
import io.orderingengine.payment.PaymentEvent;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * A mutant of the model, with one seeded bug.
 *
 * @param name a description of the bug
 * @param sign text that the reported difference must contain, to show that this bug caused it
 */
record BentMoney(String name, String sign, BentRules.Bent bent) {
  static final List<BentMoney> ALL =
      List.of(
          new BentMoney("returns the fee with the units", "refund", ReturnsTheFee::new),
          new BentMoney("keeps the charge of returned units", "refund", KeepsCharges::new),
          new BentMoney("returns money to the balance first", "refund", BalanceFirst::new),
          new BentMoney("ignores that refunds are shared", "refund", NeverShares::new),
          new BentMoney("takes a coupon's percentage off the fee", "order", ReducesTheFee::new),
          new BentMoney("forgets what must go back", "owed", Forgetful::new),
          new BentMoney("returns the money of a cancelled order twice", "owed", Twice::new),
          new BentMoney("returns a late payment each time", "owed", EachTime::new),
          new BentMoney("counts a refund that has failed", "MONEY_CHANGED", CountsFailed::new),
          new BentMoney(
              "counts more as reinstated than was reversed", "MONEY_CHANGED", Uncapped::new),
          new BentMoney("counts a sent refund again when it is reported", "owed", CountsAgain::new),
          new BentMoney("keeps the points that covered a chargeback", "refund", KeepsPoints::new),
          new BentMoney("treats a dashboard refund as a debt", "money", DashboardDebt::new),
          new BentMoney("counts events before their payment", "MONEY_CHANGED", EarlyEffect::new),
          new BentMoney("keeps more of a line than it is worth", "refund", KeepsTooMuch::new),
          new BentMoney(
              "ignores that an order was accepted", "NOT_REFUNDABLE", NeverAccepted::new));

  private static final class ReturnsTheFee extends Model {
    ReturnsTheFee(Instant start, Duration unpaidFor) {
      super(start, unpaidFor);
    }

    @Override
    long returned(Order order) {
      return order.isReturned() ? order.amount() : super.returned(order);
    }
  }

  private static final class KeepsCharges extends Model {
    KeepsCharges(Instant start, Duration unpaidFor) {
      super(start, unpaidFor);
    }

    @Override
    long returned(Order order) {
      long charges = order.items.stream().mapToLong(ModelRows.Item::charge).sum();
      return Math.min(super.returned(order), order.amount() - charges);
    }
  }

  private static final class BalanceFirst extends Model {
    BalanceFirst(Instant start, Duration unpaidFor) {
      super(start, unpaidFor);
    }

    @Override
    long outside(Order order, long returned) {
      return Math.max(0, returned - (order.amount() - order.outside()));
    }
  }

  private static final class ReducesTheFee extends Model {
    ReducesTheFee(Instant start, Duration unpaidFor) {
      super(start, unpaidFor);
    }

    @Override
    long reduced(long goods, Order order) {
      return goods + order.fee;
    }
  }

  private static final class Forgetful extends Model {
    Forgetful(Instant start, Duration unpaidFor) {
      super(start, unpaidFor);
    }

    @Override
    long owed(Order order, long surplus) {
      return 0;
    }
  }

  private static final class Twice extends Model {
    Twice(Instant start, Duration unpaidFor) {
      super(start, unpaidFor);
    }

    @Override
    long owed(Order order, long surplus) {
      return order.is("CANCELLED") ? 2 * surplus : surplus;
    }
  }

  private static final class CountsFailed extends Model {
    CountsFailed(Instant start, Duration unpaidFor) {
      super(start, unpaidFor);
    }

    @Override
    long refunded(Ledger payment) {
      return payment.sum(PaymentEvent.Type.REFUNDED);
    }
  }

  private static final class Uncapped extends Model {
    Uncapped(Instant start, Duration unpaidFor) {
      super(start, unpaidFor);
    }

    @Override
    long reversed(Ledger payment) {
      return payment.sum(PaymentEvent.Type.REVERSED) - payment.sum(PaymentEvent.Type.REINSTATED);
    }
  }

  private static final class CountsAgain extends Model {
    CountsAgain(Instant start, Duration unpaidFor) {
      super(start, unpaidFor);
    }

    @Override
    long usedUp(Ledger payment, long amount) {
      return 0;
    }
  }

  private static final class KeepsPoints extends Model {
    KeepsPoints(Instant start, Duration unpaidFor) {
      super(start, unpaidFor);
    }

    @Override
    long released(Order order, long surplus) {
      return 0;
    }
  }

  private static final class DashboardDebt extends Model {
    DashboardDebt(Instant start, Duration unpaidFor) {
      super(start, unpaidFor);
    }

    @Override
    long dueAgain(long shortfall, long unsettledReversals) {
      return shortfall;
    }
  }

  private static final class EarlyEffect extends Model {
    EarlyEffect(Instant start, Duration unpaidFor) {
      super(start, unpaidFor);
    }

    @Override
    boolean hasEffect(Ledger payment) {
      return true;
    }
  }

  private static final class KeepsTooMuch extends Model {
    KeepsTooMuch(Instant start, Duration unpaidFor) {
      super(start, unpaidFor);
    }

    @Override
    long kept(long wanted, long worth) {
      return wanted;
    }
  }

  private static final class NeverAccepted extends Model {
    NeverAccepted(Instant start, Duration unpaidFor) {
      super(start, unpaidFor);
    }

    @Override
    boolean isAccepted(Order order) {
      return false;
    }
  }

  private static final class EachTime extends Model {
    EachTime(Instant start, Duration unpaidFor) {
      super(start, unpaidFor);
    }

    @Override
    long known(Ledger payment) {
      return 0;
    }
  }

  private static final class NeverShares extends Model {
    NeverShares(Instant start, Duration unpaidFor) {
      super(start, unpaidFor);
    }

    @Override
    long outside(Order order, long returned) {
      return Math.min(returned, order.outside());
    }
  }
}
