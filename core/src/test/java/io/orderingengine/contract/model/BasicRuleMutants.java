package io.orderingengine.contract.model;

import io.orderingengine.contract.model.rules.ModelState.Coupon;
import io.orderingengine.contract.model.rules.ModelState.Issued;
import io.orderingengine.contract.model.rules.ModelState.Option;
import io.orderingengine.contract.model.rules.ModelState.Order;
import io.orderingengine.contract.model.rules.ModelState.User;
import io.orderingengine.contract.model.rules.ReferenceModel;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Mutants of the model, each with one seeded bug in a basic rule. They verify that the comparison
 * with the engine detects such bugs.
 */
final class BasicRuleMutants {
  /** Creates a mutant of the model. */
  interface MutantFactory {
    ReferenceModel model(Instant start, Duration unpaidFor);
  }

  static final Map<String, MutantFactory> ALL = all();

  private BasicRuleMutants() {}

  private static Map<String, MutantFactory> all() {
    Map<String, MutantFactory> mutants = new LinkedHashMap<>();
    mutants.put(
        "sells the last unit to nobody",
        (start, unpaidFor) ->
            new ReferenceModel(start, unpaidFor) {
              @Override
              public boolean hasStock(Option option, long quantity) {
                return option.stock > quantity;
              }
            });
    mutants.put(
        "takes more off than the total",
        (start, unpaidFor) ->
            new ReferenceModel(start, unpaidFor) {
              @Override
              public long discount(long price, long total) {
                return price;
              }
            });
    mutants.put(
        "lets anyone use a coupon",
        (start, unpaidFor) ->
            new ReferenceModel(start, unpaidFor) {
              @Override
              public boolean isOwner(Issued issued, User user) {
                return true;
              }
            });
    mutants.put(
        "keeps the coupon of a cancelled order",
        (start, unpaidFor) ->
            new ReferenceModel(start, unpaidFor) {
              @Override
              public void releaseCoupon(Issued issued) {}
            });
    mutants.put(
        "writes no refund down",
        (start, unpaidFor) ->
            new ReferenceModel(start, unpaidFor) {
              @Override
              public void refund(Order order, long amount) {}
            });
    mutants.put(
        "ends a moment too late",
        (start, unpaidFor) ->
            new ReferenceModel(start, unpaidFor) {
              @Override
              public boolean isOver(Instant end) {
                return now.isAfter(end);
              }
            });
    mutants.put(
        "forgets what a key was for",
        (start, unpaidFor) ->
            new ReferenceModel(start, unpaidFor) {
              @Override
              public boolean isSame(Object content, Object other) {
                return true;
              }
            });
    mutants.put(
        "shows an order to anyone",
        (start, unpaidFor) ->
            new ReferenceModel(start, unpaidFor) {
              @Override
              public boolean isVisible(Order order, Long caller) {
                return true;
              }
            });
    mutants.put(
        "lets time run backwards",
        (start, unpaidFor) ->
            new ReferenceModel(start, unpaidFor) {
              @Override
              public Instant modified(Instant last) {
                return now;
              }
            });
    mutants.put(
        "issues coupons before their time",
        (start, unpaidFor) ->
            new ReferenceModel(start, unpaidFor) {
              @Override
              public boolean isOpen(Coupon coupon) {
                return true;
              }
            });
    mutants.put(
        "issues one coupon too many",
        (start, unpaidFor) ->
            new ReferenceModel(start, unpaidFor) {
              @Override
              public boolean hasLeft(Coupon coupon) {
                return coupon.quantity >= 0;
              }
            });
    mutants.put(
        "forgets what a customer has bought",
        (start, unpaidFor) ->
            new ReferenceModel(start, unpaidFor) {
              @Override
              public long remainingAllowance(User user, Option option) {
                return option.perCustomer;
              }
            });
    mutants.put(
        "counts each size by itself",
        (start, unpaidFor) ->
            new ReferenceModel(start, unpaidFor) {
              @Override
              public Option counter(List<Option> options) {
                return options.get(options.size() - 1);
              }
            });
    mutants.put(
        "takes a coupon for too small an order",
        (start, unpaidFor) ->
            new ReferenceModel(start, unpaidFor) {
              @Override
              public boolean reachesMinimum(long total, Call.Terms terms) {
                return true;
              }
            });
    mutants.put(
        "cancels what is shipped",
        (start, unpaidFor) ->
            new ReferenceModel(start, unpaidFor) {
              @Override
              public boolean isShipped(Order order) {
                return false;
              }
            });
    mutants.put(
        "takes coupons that were stopped",
        (start, unpaidFor) ->
            new ReferenceModel(start, unpaidFor) {
              @Override
              public Instant end(Issued issued) {
                return issued.expires;
              }
            });
    return mutants;
  }
}
