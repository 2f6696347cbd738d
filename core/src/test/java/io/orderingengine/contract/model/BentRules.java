package io.orderingengine.contract.model;

import io.orderingengine.contract.model.ModelRows.Coupon;
import io.orderingengine.contract.model.ModelRows.Issued;
import io.orderingengine.contract.model.ModelRows.Option;
import io.orderingengine.contract.model.ModelRows.Order;
import io.orderingengine.contract.model.ModelRows.User;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Mutants of the model, each with one seeded bug in a basic rule. They verify that the comparison
 * with the engine detects such bugs.
 */
final class BentRules {
  /** Creates a mutant of the model. */
  interface Bent {
    Model model(Instant start, Duration unpaidFor);
  }

  static final Map<String, Bent> ALL = all();

  private BentRules() {}

  private static Map<String, Bent> all() {
    Map<String, Bent> bent = new LinkedHashMap<>();
    bent.put(
        "sells the last unit to nobody",
        (start, unpaidFor) ->
            new Model(start, unpaidFor) {
              @Override
              boolean suffices(Option option, long quantity) {
                return option.stock > quantity;
              }
            });
    bent.put(
        "takes more off than the total",
        (start, unpaidFor) ->
            new Model(start, unpaidFor) {
              @Override
              long discount(long price, long total) {
                return price;
              }
            });
    bent.put(
        "lets anyone use a coupon",
        (start, unpaidFor) ->
            new Model(start, unpaidFor) {
              @Override
              boolean isOwner(Issued issued, User user) {
                return true;
              }
            });
    bent.put(
        "keeps the coupon of a cancelled order",
        (start, unpaidFor) ->
            new Model(start, unpaidFor) {
              @Override
              void giveBack(Issued issued) {}
            });
    bent.put(
        "writes no refund down",
        (start, unpaidFor) ->
            new Model(start, unpaidFor) {
              @Override
              void refund(Order order, long amount) {}
            });
    bent.put(
        "ends a moment too late",
        (start, unpaidFor) ->
            new Model(start, unpaidFor) {
              @Override
              boolean isOver(Instant end) {
                return now.isAfter(end);
              }
            });
    bent.put(
        "forgets what a key was for",
        (start, unpaidFor) ->
            new Model(start, unpaidFor) {
              @Override
              boolean isSame(Object content, Object other) {
                return true;
              }
            });
    bent.put(
        "shows an order to anyone",
        (start, unpaidFor) ->
            new Model(start, unpaidFor) {
              @Override
              boolean isVisible(Order order, Long caller) {
                return true;
              }
            });
    bent.put(
        "lets time run backwards",
        (start, unpaidFor) ->
            new Model(start, unpaidFor) {
              @Override
              Instant modified(Instant last) {
                return now;
              }
            });
    bent.put(
        "issues coupons before their time",
        (start, unpaidFor) ->
            new Model(start, unpaidFor) {
              @Override
              boolean isOpen(Coupon coupon) {
                return true;
              }
            });
    bent.put(
        "issues one coupon too many",
        (start, unpaidFor) ->
            new Model(start, unpaidFor) {
              @Override
              boolean hasLeft(Coupon coupon) {
                return coupon.quantity >= 0;
              }
            });
    bent.put(
        "forgets what a customer has bought",
        (start, unpaidFor) ->
            new Model(start, unpaidFor) {
              @Override
              long left(User user, Option option) {
                return option.perCustomer;
              }
            });
    bent.put(
        "counts each size by itself",
        (start, unpaidFor) ->
            new Model(start, unpaidFor) {
              @Override
              Option counter(List<Option> options) {
                return options.get(options.size() - 1);
              }
            });
    bent.put(
        "takes a coupon for too small an order",
        (start, unpaidFor) ->
            new Model(start, unpaidFor) {
              @Override
              boolean reaches(long total, Call.Terms terms) {
                return true;
              }
            });
    bent.put(
        "cancels what is shipped",
        (start, unpaidFor) ->
            new Model(start, unpaidFor) {
              @Override
              boolean isShipped(Order order) {
                return false;
              }
            });
    bent.put(
        "takes coupons that were stopped",
        (start, unpaidFor) ->
            new Model(start, unpaidFor) {
              @Override
              Instant end(Issued issued) {
                return issued.expires;
              }
            });
    return bent;
  }
}
