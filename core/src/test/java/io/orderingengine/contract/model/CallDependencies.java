package io.orderingengine.contract.model;

import io.orderingengine.contract.model.Call.AddOption;
import io.orderingengine.contract.model.Call.AdjustStock;
import io.orderingengine.contract.model.Call.AdvanceClock;
import io.orderingengine.contract.model.Call.Cancel;
import io.orderingengine.contract.model.Call.ChangeEnd;
import io.orderingengine.contract.model.Call.ChangePrice;
import io.orderingengine.contract.model.Call.ChangeUser;
import io.orderingengine.contract.model.Call.Erase;
import io.orderingengine.contract.model.Call.Expire;
import io.orderingengine.contract.model.Call.Extend;
import io.orderingengine.contract.model.Call.FindAmounts;
import io.orderingengine.contract.model.Call.FindByKey;
import io.orderingengine.contract.model.Call.FindPendingRefunds;
import io.orderingengine.contract.model.Call.Issue;
import io.orderingengine.contract.model.Call.Limit;
import io.orderingengine.contract.model.Call.Pay;
import io.orderingengine.contract.model.Call.PayFromBalance;
import io.orderingengine.contract.model.Call.Refund;
import io.orderingengine.contract.model.Call.Rename;
import io.orderingengine.contract.model.Call.RenameCoupon;
import io.orderingengine.contract.model.Call.SetOnSale;
import io.orderingengine.contract.model.Call.SetStock;
import io.orderingengine.contract.model.Call.Stop;
import io.orderingengine.contract.model.Call.TopUp;
import io.orderingengine.contract.model.Call.Withdraw;
import io.orderingengine.contract.model.drivers.EntityNumbers;
import io.orderingengine.contract.model.drivers.EntityNumbers.Kind;

/** Determines whether a call can share a group commit with the calls before it. */
final class CallDependencies {
  private CallDependencies() {}

  /**
   * Returns whether a call must run outside a group commit. These calls run alone:
   *
   * <ul>
   *   <li>queries;
   *   <li>commands that begin with a query, if earlier calls could affect its result;
   *   <li>commands that are evaluated twice, such as an order for an option with a purchase limit;
   *   <li>commands that free a unique key.
   * </ul>
   */
  static boolean mustRunAlone(Call call, EntityNumbers numbers) {
    if (call instanceof Call.Cart c) {
      return c.claim() != null || c.replacing() != null || mustRunAlone(c.order(), numbers);
    }
    return call instanceof Expire
        || call instanceof FindByKey
        || call instanceof FindPendingRefunds
        || call instanceof FindAmounts
        || call instanceof Call.FindDebt
        || call instanceof Call.FindWaiting
        || call instanceof Call.FindHolds
        || call instanceof Call.ShipParcel
        || call instanceof Call.AdjustIncoming
        || call instanceof Call.SetStockLevel
        || (numbers.hasIncoming && (call instanceof AdjustStock || call instanceof Refund))
        || call instanceof Call.OnRows
        || call instanceof Call.ReceiveAmountDue
        || call instanceof Call.OnSending
        || call instanceof Call.OnUnpaid
        || call instanceof Call.OnCheckout
        || call instanceof Call.Exchange
        || call instanceof Call.GrantRefund
        || call instanceof Call.FindRefundable
        || call instanceof Call.AsCredit
        || call instanceof Call.Claim
        || (call instanceof Issue && numbers.isKnown(Kind.ORDER, 1))
        || call instanceof AdvanceClock
        || call instanceof Rename
        || call instanceof Limit
        || call instanceof Erase
        || call instanceof Call.Transfer
        || call instanceof Call.ChangeExternalId
        || call instanceof Stop
        || call instanceof Call.StopIssuing
        || (call instanceof Call.CreateCoupon coupon && coupon.terms().scope() != null)
        || call instanceof ChangeEnd
        || (call instanceof Call.Order c
            && c.lines().stream().anyMatch(line -> numbers.isLimited(line.option())));
  }

  /**
   * Returns whether all entities that the call refers to have already been created by completed
   * calls.
   */
  static boolean referencesExist(Call call, EntityNumbers numbers) {
    if (call instanceof TopUp c) {
      return numbers.isKnown(Kind.USER, c.user());
    } else if (call instanceof Withdraw c) {
      return numbers.isKnown(Kind.USER, c.user());
    } else if (call instanceof Call.Transfer c) {
      return numbers.isKnown(Kind.USER, c.from()) && numbers.isKnown(Kind.USER, c.to());
    } else if (call instanceof AddOption c) {
      return numbers.isKnown(Kind.PRODUCT, c.product());
    } else if (call instanceof ChangePrice c) {
      return numbers.isKnown(Kind.OPTION, c.option());
    } else if (call instanceof AdjustStock c) {
      return numbers.isKnown(Kind.OPTION, c.option());
    } else if (call instanceof SetOnSale c) {
      return numbers.isKnown(Kind.OPTION, c.option());
    } else if (call instanceof Issue c) {
      return numbers.isKnown(Kind.COUPON, c.coupon()) && numbers.isKnown(Kind.USER, c.user());
    } else if (call instanceof Call.Order c) {
      return referencesExist(c, numbers);
    } else if (call instanceof Call.Cart c) {
      return referencesExist(c.order(), numbers);
    } else if (call instanceof Pay c) {
      return referencesExist(c.user(), c.order(), numbers);
    } else if (call instanceof PayFromBalance c) {
      return referencesExist(c.user(), c.order(), numbers);
    } else if (call instanceof SetStock c) {
      return numbers.isKnown(Kind.OPTION, c.option());
    } else if (call instanceof Refund c) {
      return numbers.isKnown(Kind.ORDER, c.order())
          && c.items().stream().allMatch(item -> numbers.isKnown(Kind.OPTION, item.option()));
    } else if (call instanceof ChangeUser c) {
      return numbers.isKnown(Kind.USER, c.user());
    } else if (call instanceof Extend c) {
      return numbers.isKnown(Kind.COUPON, c.coupon());
    } else if (call instanceof RenameCoupon c) {
      return numbers.isKnown(Kind.COUPON, c.coupon());
    } else if (call instanceof Cancel c) {
      return referencesExist(c.user(), c.order(), numbers);
    }
    return !(call instanceof Call.OnOrder c) || numbers.isKnown(Kind.ORDER, c.order());
  }

  private static boolean referencesExist(Call.Order c, EntityNumbers numbers) {
    return numbers.isKnown(Kind.USER, c.user())
        && c.lines().stream().allMatch(line -> numbers.isKnown(Kind.OPTION, line.option()))
        && (c.issuedCoupon() == null || numbers.isKnown(Kind.ISSUED, c.issuedCoupon()));
  }

  private static boolean referencesExist(Long user, long order, EntityNumbers numbers) {
    return numbers.isKnown(Kind.ORDER, order) && (user == null || numbers.isKnown(Kind.USER, user));
  }
}
