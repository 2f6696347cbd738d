package io.orderingengine.contract.model;

import io.orderingengine.contract.model.rules.ModelPayment;
import io.orderingengine.contract.model.rules.ModelState;
import io.orderingengine.contract.model.rules.ModelState.Order;
import io.orderingengine.contract.model.rules.ReferenceModel;
import io.orderingengine.payment.PaymentEvent;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * A mutant of the model, with one seeded bug.
 *
 * @param name a description of the bug
 * @param expectedText text that the reported difference must contain, to show that this bug caused
 *     it
 */
record ModelMutant(String name, String expectedText, BasicRuleMutants.MutantFactory factory) {
  static final List<ModelMutant> PAYMENT_AND_REFUND_MUTANTS =
      List.of(
          new ModelMutant("returns the fee with the units", "refund", ReturnsTheFee::new),
          new ModelMutant("keeps the charge of returned units", "refund", KeepsCharges::new),
          new ModelMutant("returns money to the balance first", "refund", BalanceFirst::new),
          new ModelMutant("ignores that refunds are shared", "refund", NeverShares::new),
          new ModelMutant("takes a coupon's percentage off the fee", "order", ReducesTheFee::new),
          new ModelMutant("forgets what must go back", "owed", OwesNothing::new),
          new ModelMutant(
              "returns the money of a cancelled order twice",
              "owed",
              RefundsCancellationTwice::new),
          new ModelMutant(
              "returns a late payment each time", "paid r", RefundsLatePaymentRepeatedly::new),
          new ModelMutant("counts a refund that has failed", "owed", CountsFailedRefund::new),
          new ModelMutant(
              "counts more as reinstated than was reversed", "owed", UncappedReinstatement::new),
          new ModelMutant(
              "counts a sent refund again when it is reported",
              "MONEY_CHANGED",
              CountsSentRefundTwice::new),
          new ModelMutant(
              "counts a refused payment towards its order", "owed", CountsRefusedPayment::new),
          new ModelMutant(
              "takes an untyped event for a refund", "MONEY_CHANGED", UntypedIsRefund::new),
          new ModelMutant("keeps the points that covered a chargeback", "refund", KeepsPoints::new),
          new ModelMutant("treats a dashboard refund as a debt", "money", DashboardDebt::new),
          new ModelMutant("counts events before their payment", "MONEY_CHANGED", EarlyEffect::new),
          new ModelMutant("keeps more of a line than it is worth", "refund", KeepsTooMuch::new),
          new ModelMutant(
              "ignores that an order was accepted", "NOT_REFUNDABLE", NeverAccepted::new));

  static final List<ModelMutant> REFUND_PART_MUTANTS =
      List.of(
          new ModelMutant(
              "pays a reduction again with the units", "refund", PaysReductionTwice::new),
          new ModelMutant("refunds the fee twice", "refund", RefundsFeeTwice::new));

  private static final class PaysReductionTwice extends ReferenceModel {
    PaysReductionTwice(Instant start, Duration unpaidFor) {
      super(start, unpaidFor);
    }

    @Override
    public long reductionShare(long reduction, long value, long remainingValue) {
      return 0;
    }
  }

  private static final class RefundsFeeTwice extends ReferenceModel {
    RefundsFeeTwice(Instant start, Duration unpaidFor) {
      super(start, unpaidFor);
    }

    @Override
    public long remainingFee(Order order) {
      return order.fee;
    }
  }

  private static final class ReturnsTheFee extends ReferenceModel {
    ReturnsTheFee(Instant start, Duration unpaidFor) {
      super(start, unpaidFor);
    }

    @Override
    public long totalRefunds(Order order) {
      return order.isReturned() ? order.amount() : super.totalRefunds(order);
    }
  }

  private static final class KeepsCharges extends ReferenceModel {
    KeepsCharges(Instant start, Duration unpaidFor) {
      super(start, unpaidFor);
    }

    @Override
    public long totalRefunds(Order order) {
      long charges = order.items.stream().mapToLong(ModelState.Item::charge).sum();
      return Math.min(super.totalRefunds(order), order.amount() - charges);
    }
  }

  private static final class BalanceFirst extends ReferenceModel {
    BalanceFirst(Instant start, Duration unpaidFor) {
      super(start, unpaidFor);
    }

    @Override
    public long providerShare(Order order, long returned) {
      return Math.max(0, returned - (order.amount() - order.providerPart()));
    }
  }

  private static final class ReducesTheFee extends ReferenceModel {
    ReducesTheFee(Instant start, Duration unpaidFor) {
      super(start, unpaidFor);
    }

    @Override
    public long percentageBase(long goods, Order order) {
      return goods + order.fee;
    }
  }

  private static final class OwesNothing extends ReferenceModel {
    OwesNothing(Instant start, Duration unpaidFor) {
      super(start, unpaidFor);
    }

    @Override
    public long owed(Order order, long surplus) {
      return 0;
    }
  }

  private static final class RefundsCancellationTwice extends ReferenceModel {
    RefundsCancellationTwice(Instant start, Duration unpaidFor) {
      super(start, unpaidFor);
    }

    @Override
    public long owed(Order order, long surplus) {
      return order.is("CANCELLED") ? 2 * surplus : surplus;
    }
  }

  private static final class CountsFailedRefund extends ReferenceModel {
    CountsFailedRefund(Instant start, Duration unpaidFor) {
      super(start, unpaidFor);
    }

    @Override
    public long refunded(ModelPayment payment) {
      return payment.sum(PaymentEvent.Type.REFUNDED);
    }
  }

  private static final class UncappedReinstatement extends ReferenceModel {
    UncappedReinstatement(Instant start, Duration unpaidFor) {
      super(start, unpaidFor);
    }

    @Override
    public long reversed(ModelPayment payment) {
      return payment.sum(PaymentEvent.Type.REVERSED) - payment.sum(PaymentEvent.Type.REINSTATED);
    }
  }

  private static final class CountsSentRefundTwice extends ReferenceModel {
    CountsSentRefundTwice(Instant start, Duration unpaidFor) {
      super(start, unpaidFor);
    }

    @Override
    public long matchedAmount(ModelPayment payment, long amount) {
      return 0;
    }
  }

  private static final class CountsRefusedPayment extends ReferenceModel {
    CountsRefusedPayment(Instant start, Duration unpaidFor) {
      super(start, unpaidFor);
    }

    @Override
    public long shareOfRefused(long held) {
      return held;
    }
  }

  private static final class UntypedIsRefund extends ReferenceModel {
    UntypedIsRefund(Instant start, Duration unpaidFor) {
      super(start, unpaidFor);
    }

    @Override
    public long possiblyReversed(ModelPayment payment) {
      return 0;
    }
  }

  private static final class KeepsPoints extends ReferenceModel {
    KeepsPoints(Instant start, Duration unpaidFor) {
      super(start, unpaidFor);
    }

    @Override
    public long released(Order order, long surplus) {
      return 0;
    }
  }

  private static final class DashboardDebt extends ReferenceModel {
    DashboardDebt(Instant start, Duration unpaidFor) {
      super(start, unpaidFor);
    }

    @Override
    public long dueAfterChargeback(long shortfall, long unsettledReversals) {
      return shortfall;
    }
  }

  private static final class EarlyEffect extends ReferenceModel {
    EarlyEffect(Instant start, Duration unpaidFor) {
      super(start, unpaidFor);
    }

    @Override
    public boolean hasEffect(ModelPayment payment) {
      return true;
    }
  }

  private static final class KeepsTooMuch extends ReferenceModel {
    KeepsTooMuch(Instant start, Duration unpaidFor) {
      super(start, unpaidFor);
    }

    @Override
    public long withheld(long wanted, long worth) {
      return wanted;
    }
  }

  private static final class NeverAccepted extends ReferenceModel {
    NeverAccepted(Instant start, Duration unpaidFor) {
      super(start, unpaidFor);
    }

    @Override
    public boolean isAccepted(Order order) {
      return false;
    }
  }

  private static final class RefundsLatePaymentRepeatedly extends ReferenceModel {
    RefundsLatePaymentRepeatedly(Instant start, Duration unpaidFor) {
      super(start, unpaidFor);
    }

    @Override
    public long receivedAfter(ModelPayment payment, long total) {
      return payment.order.is("PLACED") || total != payment.received || total > Integer.MAX_VALUE
          ? super.receivedAfter(payment, total)
          : 2 * total;
    }
  }

  private static final class NeverShares extends ReferenceModel {
    NeverShares(Instant start, Duration unpaidFor) {
      super(start, unpaidFor);
    }

    @Override
    public long providerShare(Order order, long returned) {
      return Math.min(returned, order.providerPart());
    }
  }
}
