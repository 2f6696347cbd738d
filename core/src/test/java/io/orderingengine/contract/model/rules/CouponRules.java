package io.orderingengine.contract.model.rules;

import io.orderingengine.contract.model.Call;
import io.orderingengine.contract.model.Call.CreateCoupon;
import io.orderingengine.contract.model.Call.Extend;
import io.orderingengine.contract.model.Call.Issue;
import io.orderingengine.contract.model.Call.RenameCoupon;
import io.orderingengine.contract.model.Call.Terms;
import io.orderingengine.contract.model.ResultFormat;
import io.orderingengine.contract.model.rules.ModelState.Coupon;
import io.orderingengine.contract.model.rules.ModelState.Issued;
import io.orderingengine.contract.model.rules.ModelState.User;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** The model's rules for coupons. */
final class CouponRules {
  private final ReferenceModel model;

  CouponRules(ReferenceModel model) {
    this.model = model;
  }

  String createCoupon(CreateCoupon c) {
    Terms terms = c.terms();
    if (terms.discount() < 1
        || (terms.isPercent() ? terms.discount() > 100 : terms.atMost() != null)
        || c.quantity() < 1) {
      return ResultFormat.INVALID_ARGUMENT;
    }
    List<Object> content =
        Arrays.asList(
            c.terms(),
            c.quantity(),
            validSeconds(c),
            c.openFrom(),
            c.openUntil(),
            c.usableUntil(),
            c.externalId());
    return model.keyed("coupon", 0, c.key(), content, () -> createCouponOnce(c));
  }

  private String createCouponOnce(CreateCoupon c) {
    String rejection = model.rejectIfTaken("coupon", c.externalId());
    if (rejection != null) {
      return rejection;
    }
    Call.Scope scope = c.terms().scope();
    if (scope != null && !model.rows.products.containsKey(scope.product())) {
      return ResultFormat.rejection("PRODUCT_NOT_FOUND", scope.product());
    }
    Coupon coupon = new Coupon();
    coupon.id = model.rows.coupons.size() + 1L;
    coupon.made = c;
    coupon.externalId = c.externalId();
    coupon.quantity = c.quantity();
    coupon.opening = c.quantity();
    coupon.openFrom = time(c.openFrom());
    coupon.usableUntil = time(c.usableUntil());
    coupon.openUntil = earlier(time(c.openUntil()), coupon.usableUntil);
    coupon.created = model.now;
    coupon.validSeconds = validSeconds(c);
    coupon.followsEnd = c.validSeconds() == 0 && coupon.usableUntil != null;
    followEnd(coupon);
    coupon.modified = model.now;
    model.rows.coupons.put(coupon.id, coupon);
    model.claimExternalId("coupon", c.externalId(), coupon.id);
    model.write("event", "COUPON_CREATED", coupon.id, 0, c.quantity(), 0, model.now);
    return ResultFormat.line("coupon", coupon.id);
  }

  private static long validSeconds(CreateCoupon c) {
    return c.validSeconds() == 0 ? Duration.ofDays(365).toSeconds() : c.validSeconds();
  }

  /**
   * Recalculates the validity period of a coupon that has an end date instead of a fixed period.
   * The period runs from the coupon's creation to the end date. If the end date is before the
   * creation, the period is unlimited.
   */
  private static void followEnd(Coupon coupon) {
    if (coupon.followsEnd) {
      coupon.followsEnd = !coupon.usableUntil.isBefore(coupon.created);
      Instant end =
          coupon.followsEnd ? coupon.usableUntil : Instant.parse("9999-12-31T23:59:59.999999Z");
      coupon.validSeconds = Duration.between(coupon.created, end).toSeconds();
    }
  }

  static Instant earlier(Instant one, Instant other) {
    return one == null || (other != null && other.isBefore(one)) ? other : one;
  }

  String extend(Extend c) {
    return c.coupons() == 0
        ? ResultFormat.INVALID_ARGUMENT
        : model.keyed("extend", 0, c.key(), List.of(c.coupon(), c.coupons()), () -> extendOnce(c));
  }

  private String extendOnce(Extend c) {
    Coupon coupon = model.rows.coupons.get(c.coupon());
    if (coupon == null) {
      return ResultFormat.rejection("COUPON_NOT_FOUND", c.coupon());
    }
    if (c.coupons() > Long.MAX_VALUE - coupon.opening) {
      return ResultFormat.rejection("AMOUNT_OUT_OF_RANGE", "quantity", c.coupons());
    }
    long difference = c.coupons();
    if (coupon.quantity + difference < 0) {
      return ResultFormat.rejection("TOO_FEW_COUPONS", coupon.id, coupon.quantity);
    }
    coupon.quantity += difference;
    coupon.opening += difference;
    coupon.modified = model.modified(coupon.modified);
    model.write("event", "COUPON_EXTENDED", coupon.id, 0, difference, 0, model.now);
    return ResultFormat.line("coupon", coupon.id);
  }

  /** Sets a coupon's end date. Uses the current time if {@code time} is null or in the past. */
  String end(long id, Instant time) {
    Coupon coupon = model.rows.coupons.get(id);
    if (coupon == null) {
      return ResultFormat.rejection("COUPON_NOT_FOUND", id);
    }
    Instant old = coupon.usableUntil;
    Instant end = time == null || time.isBefore(model.now) ? model.now : time;
    boolean isOver = old != null && model.isOver(old) && end.equals(model.now);
    if (!isOver && !end.equals(old)) {
      change(coupon, end);
      String event = end.equals(model.now) ? "COUPON_STOPPED" : "COUPON_EXTENDED";
      model.write("event", event, coupon.id, 0, 0, 0, model.now);
    }
    model.rows.issued.values().stream()
        .filter(issued -> issued.coupon == coupon)
        .forEach(issued -> change(issued, old));
    return ResultFormat.line("coupon", coupon.id);
  }

  private void change(Coupon coupon, Instant end) {
    Instant old = coupon.usableUntil;
    boolean isOpenToTheEnd =
        coupon.openUntil == null || (old != null && !coupon.openUntil.isBefore(old));
    coupon.openUntil = isOpenToTheEnd ? end : earlier(coupon.openUntil, end);
    coupon.usableUntil = end;
    followEnd(coupon);
    coupon.modified = model.modified(coupon.modified);
  }

  /**
   * Updates an issued coupon's expiry after the campaign's end date has changed. If the old end
   * date cut the coupon's validity period short, this method first restores the full period. The
   * new expiry is never later than the new end date.
   */
  private void change(Issued issued, Instant old) {
    Instant whole = issued.validFrom.plusSeconds(issued.coupon.validSeconds);
    if (old != null && !issued.expires.isBefore(old) && whole.isAfter(issued.expires)) {
      issued.expires = whole;
    }
    issued.expires = model.end(issued);
  }

  String stopIssuing(long id) {
    Coupon coupon = model.rows.coupons.get(id);
    if (coupon == null) {
      return ResultFormat.rejection("COUPON_NOT_FOUND", id);
    }
    if (!Instant.EPOCH.equals(coupon.openUntil)) {
      coupon.openUntil = Instant.EPOCH;
      coupon.modified = model.modified(coupon.modified);
      model.write("event", "COUPON_EXTENDED", coupon.id, 0, 0, 0, model.now);
    }
    return ResultFormat.line("coupon", coupon.id);
  }

  String rename(RenameCoupon c) {
    Coupon coupon = model.rows.coupons.get(c.coupon());
    if (coupon == null) {
      return ResultFormat.rejection("COUPON_NOT_FOUND", c.coupon());
    }
    if (!c.name().equals(coupon.name)) {
      coupon.name = c.name();
      coupon.modified = model.modified(coupon.modified);
      model.write("event", "COUPON_EXTENDED", coupon.id, 0, 0, 0, model.now);
    }
    return ResultFormat.line("coupon", coupon.id);
  }

  String issue(Issue c) {
    return model.keyed("issue", c.user(), c.key(), c.coupon(), () -> issueOnce(c));
  }

  private String issueOnce(Issue c) {
    Coupon coupon = model.rows.coupons.get(c.coupon());
    User user = model.rows.users.get(c.user());
    if (coupon == null) {
      return ResultFormat.rejection("COUPON_NOT_FOUND", c.coupon());
    }
    if (user == null) {
      return ResultFormat.rejection("USER_NOT_FOUND", c.user());
    }
    Issued held = held(coupon.id, user);
    if (held != null) {
      return ResultFormat.rejection("COUPON_ALREADY_ISSUED", held.id);
    }
    String rejection = checkAvailable(coupon.id);
    return rejection != null ? rejection : store(draft(coupon.id, user));
  }

  private Stream<Issued> everIssued(long coupon, User user) {
    return model.rows.issued.values().stream()
        .filter(each -> each.user == user && each.coupon.id == coupon);
  }

  /** Returns the user's coupon of a campaign, or null. */
  Issued held(long coupon, User user) {
    return everIssued(coupon, user).filter(each -> !each.isReleased).findAny().orElse(null);
  }

  /** Returns the user's coupon of a campaign, or else a {@link #draft}. */
  Issued heldOrDraft(long coupon, User user) {
    Issued held = held(coupon, user);
    return held == null ? draft(coupon, user) : held;
  }

  /** Returns why a coupon cannot be issued, or null. */
  String checkAvailable(long id) {
    Coupon coupon = model.rows.coupons.get(id);
    if (coupon == null) {
      return ResultFormat.rejection("COUPON_NOT_FOUND", id);
    }
    if (!model.isOpen(coupon)) {
      return ResultFormat.rejection("COUPON_NOT_OPEN", id, coupon.openFrom, coupon.openUntil);
    }
    return model.hasLeft(coupon) ? null : ResultFormat.rejection("COUPON_SOLD_OUT", id);
  }

  /** Returns a coupon that is not stored yet. It takes the row of the user's released claim. */
  Issued draft(long id, User user) {
    Coupon coupon = model.rows.coupons.get(id);
    Issued released = everIssued(id, user).findAny().orElse(null);
    Issued issued = new Issued();
    issued.id = released == null ? model.rows.issued.size() + 1L : released.id;
    issued.user = user;
    issued.coupon = coupon;
    issued.created = released == null ? model.now : released.created;
    issued.validFrom = model.now;
    issued.expires = earlier(model.now.plusSeconds(coupon.validSeconds), coupon.usableUntil);
    return issued;
  }

  String store(Issued issued) {
    Coupon coupon = issued.coupon;
    model.rows.issued.put(issued.id, issued);
    coupon.quantity--;
    coupon.modified = model.modified(coupon.modified);
    model.write("event", "COUPON_ISSUED", issued.id, issued.user.id, 0, 0, model.now);
    return ResultFormat.line("issued", issued.id);
  }

  private Instant time(Long seconds) {
    return seconds == null ? null : model.start.plusSeconds(seconds);
  }
}
