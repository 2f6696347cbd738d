package io.orderingengine.contract.model;

import io.orderingengine.OrderingEngine;
import io.orderingengine.balance.Balance;
import io.orderingengine.balance.Balances;
import io.orderingengine.catalog.Product;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.contract.ContractClock;
import io.orderingengine.contract.model.Numbers.Kind;
import io.orderingengine.coupon.Coupon;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.Coupons;
import io.orderingengine.coupon.IssuedCoupon;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.order.Order;
import io.orderingengine.order.Refund;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.User;
import io.orderingengine.user.UserId;
import io.orderingengine.user.Users;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** Executes {@link Call}s on the real engine, and formats the results as the model does. */
final class EngineSide {
  private final OrderingEngine engine;
  private final ContractClock clock;
  private final Instant start;
  private final Numbers numbers;
  private final Reasons reasons;
  private final boolean looksUp;
  private final CatalogCalls catalog;
  private final OrderCalls orders;
  private final PaymentCalls payments;
  private final SendingCalls sending;
  private final UnpaidCalls unpaid;

  /**
   * Creates a driver with its own entity numbers.
   *
   * @param looksUp whether to compare each returned value with a fresh lookup; must be false if
   *     other calls can run in between
   */
  EngineSide(OrderingEngine engine, ContractClock clock, boolean looksUp) {
    this(engine, clock, looksUp, new Numbers());
  }

  /** Creates a driver that shares entity numbers with other engines on the same store. */
  EngineSide(OrderingEngine engine, ContractClock clock, boolean looksUp, Numbers numbers) {
    this.numbers = numbers;
    reasons = new Reasons(numbers);
    this.engine = engine;
    this.clock = clock;
    this.looksUp = looksUp;
    start = clock.instant();
    catalog = new CatalogCalls(engine, numbers);
    orders = new OrderCalls(engine, numbers);
    payments = new PaymentCalls(engine, numbers);
    sending = new SendingCalls(engine, numbers, reasons);
    unpaid = new UnpaidCalls(engine, clock, numbers);
  }

  Numbers numbers() {
    return numbers;
  }

  /**
   * Executes a call and returns a supplier of its formatted result. The suppliers must be invoked
   * in call order, because they assign numbers to newly created entities.
   */
  Supplier<String> make(Call call) {
    try {
      return made(call);
    } catch (IllegalArgumentException e) {
      return () -> Text.BAD;
    }
  }

  private Supplier<String> made(Call call) {
    if (call instanceof Call.Register c) {
      return told(register(c), this::user);
    } else if (call instanceof Call.TopUp c) {
      return told(topUp(c), this::balance);
    } else if (call instanceof Call.Withdraw c) {
      return told(withdraw(c), this::balance);
    } else if (call instanceof Call.AddProduct c) {
      return told(catalog.addProduct(c), this::product);
    } else if (call instanceof Call.AddOption c) {
      return told(catalog.addOption(c), this::option);
    } else if (call instanceof Call.ChangePrice c) {
      return told(catalog.changePrice(c), this::option);
    } else if (call instanceof Call.AdjustStock c) {
      return told(catalog.adjustStock(c), this::option);
    } else if (call instanceof Call.SetStock c) {
      return told(catalog.setStock(c), this::option);
    } else if (call instanceof Call.SetOnSale c) {
      return told(catalog.setForSale(c), this::option);
    } else if (call instanceof Call.Rename c) {
      return told(catalog.rename(c), this::product);
    } else if (call instanceof Call.Limit c) {
      return told(catalog.limit(c), options -> options.stream().map(this::option).toList().get(0));
    } else if (call instanceof Call.ChangeUser c) {
      return told(engine.users().change(user(c.user()), c.name(), c.email()), this::user);
    } else if (call instanceof Call.Erase c) {
      return told(engine.users().erase(user(c.user())), this::user);
    } else if (call instanceof Call.CreateCoupon c) {
      return told(createCoupon(c), this::coupon);
    } else if (call instanceof Call.Extend c) {
      return told(extend(c), this::coupon);
    } else if (call instanceof Call.Stop c) {
      return told(engine.coupons().stop(coupon(c.coupon())), this::coupon);
    } else if (call instanceof Call.ChangeEnd c) {
      Instant end = start.plusSeconds(c.usableUntil());
      return told(engine.coupons().changeEnd(coupon(c.coupon()), end), this::coupon);
    } else if (call instanceof Call.RenameCoupon c) {
      return told(engine.coupons().rename(coupon(c.coupon()), c.name()), this::coupon);
    } else if (call instanceof Call.Issue c) {
      return told(issue(c), this::issued);
    } else if (call instanceof Call.Order c) {
      return told(orders.order(c), this::order);
    } else if (call instanceof Call.Pay c) {
      return told(orders.pay(c), this::order);
    } else if (call instanceof Call.PayFromBalance c) {
      return told(orders.pay(c), this::order);
    } else if (call instanceof Call.AcceptUnpaid c) {
      return told(orders.acceptUnpaid(c), this::order);
    } else if (call instanceof Call.Confirm c) {
      return told(orders.confirm(c), this::order);
    } else if (call instanceof Call.Refund c) {
      return told(orders.refund(c), this::refund);
    } else if (call instanceof Call.RefundMoney c) {
      return told(orders.refund(c), this::refund);
    } else if (call instanceof Call.Cancel c) {
      return told(orders.cancel(c), this::order);
    } else if (call instanceof Call.Ship c) {
      return told(orders.ship(c), this::order);
    } else if (call instanceof Call.ReturnCoupon c) {
      return told(orders.returnCoupon(c), this::order);
    } else if (call instanceof Call.RememberRepayments
        || call instanceof Call.FollowShop
        || call instanceof Call.ShareRefunds) {
      return () -> Text.NOTHING;
    } else if (call instanceof Call.OnSending c) {
      return told(sending.make(c));
    } else if (call instanceof Call.RecordEvent c) {
      return unlessOff(() -> told(payments.record(c), this::order));
    } else if (call instanceof Call.Report c) {
      return unlessOff(() -> told(payments.report(c), this::order));
    } else if (call instanceof Call.FindDue) {
      return unlessOff(() -> told(payments.due()));
    } else if (call instanceof Call.Repaid c) {
      return unlessOff(() -> told(payments.repaid(c, reasons)));
    } else if (call instanceof Call.FindMoney c) {
      return told(payments.money(c));
    } else if (call instanceof Call.Expire c) {
      return told(unpaid.expire(c));
    } else if (call instanceof Call.ChangeCoupon c) {
      return told(unpaid.change(c), this::order);
    } else if (call instanceof Call.ChangeDeadline c) {
      return told(unpaid.change(c), this::order);
    } else if (call instanceof Call.OpenPayment c) {
      return told(unpaid.open(c), unpaid::openPayments);
    } else if (call instanceof Call.ClosePayment c) {
      return told(unpaid.close(c), unpaid::openPayments);
    } else if (call instanceof Call.UseCloser c) {
      return told(unpaid.use(c));
    } else if (call instanceof Call.FindByKey c) {
      Optional<Order> found = engine.orders().forUser(user(c.user())).findByKey(c.key());
      return () -> found.map(this::order).orElse(Text.NOTHING);
    }
    clock.advance(Duration.ofSeconds(((Call.PassTime) call).seconds()));
    return () -> Text.NOTHING;
  }

  private <T> Supplier<String> told(Outcome<T> outcome, Function<T, String> accepted) {
    return () -> outcome.fold(accepted, reasons::text);
  }

  private static Supplier<String> told(String answer) {
    return () -> answer;
  }

  /** Executes a call, and returns {@link Text#OFF} if it throws because refunds are not tracked. */
  private static Supplier<String> unlessOff(Supplier<Supplier<String>> call) {
    try {
      return call.get();
    } catch (IllegalStateException untracked) {
      return told(Text.OFF);
    }
  }

  // Result formatting. Each returned value must equal a fresh lookup by its id.

  private <T> String found(String answer, T told, Supplier<Optional<T>> find) {
    if (!looksUp) {
      return answer;
    }
    Optional<T> found = find.get();
    return found.filter(told::equals).isPresent()
        ? answer
        : answer + " told " + told + " kept " + found;
  }

  private String user(User user) {
    long number = numbers.note(Kind.USER, user.id().value());
    return found(Text.line("user", number), user, () -> engine.users().find(user.id()));
  }

  private String balance(Balance balance) {
    long number = numbers.number(Kind.USER, balance.userId().value());
    return found(
        Text.line("user", number), balance, () -> engine.balances().find(balance.userId()));
  }

  private String product(Product product) {
    long number = numbers.note(Kind.PRODUCT, product.id().value());
    product.options().forEach(this::note);
    return found(Text.line("product", number), product, () -> engine.catalog().find(product.id()));
  }

  private long note(ProductOption option) {
    long number = numbers.note(Kind.OPTION, option.id().value());
    if (option.perCustomer() != null) {
      numbers.noteLimit(number);
    }
    return number;
  }

  private String option(ProductOption option) {
    long number = note(option);
    return found(
        Text.line("option", number), option, () -> engine.catalog().findOption(option.id()));
  }

  private String coupon(Coupon coupon) {
    long number = numbers.note(Kind.COUPON, coupon.id().value());
    return found(Text.line("coupon", number), coupon, () -> engine.coupons().find(coupon.id()));
  }

  private String issued(IssuedCoupon issued) {
    long number = numbers.note(Kind.ISSUED, issued.id().value());
    return found(
        Text.line("issued", number), issued, () -> engine.coupons().findIssued(issued.id()));
  }

  private String order(Order order) {
    long number = numbers.note(Kind.ORDER, order.id().value());
    return found(Text.line("order", number), order, () -> engine.orders().find(order.id()));
  }

  private String refund(Refund refund) {
    long order = numbers.number(Kind.ORDER, refund.orderId().value());
    return Text.line(
        "refund",
        order,
        refund.amount(),
        refund.reference(),
        refund.toBalance(),
        refund.deducted(),
        refund.toReturn(),
        refund.alreadyReturned());
  }

  // Engine calls.

  static <T> Outcome<T> keyed(
      String key, Supplier<Outcome<T>> call, Function<String, Outcome<T>> keyed) {
    return key == null ? call.get() : keyed.apply(key);
  }

  private Outcome<User> register(Call.Register c) {
    NewUser named = NewUser.named(c.name()).openingBalance(Money.of(c.opening()));
    NewUser user = c.externalId() == null ? named : named.externalId(c.externalId());
    Users users = engine.users();
    return keyed(c.key(), () -> users.register(user), key -> users.register(user, key));
  }

  private Outcome<Balance> topUp(Call.TopUp c) {
    UserId user = user(c.user());
    Money amount = Money.of(c.amount());
    Balances balances = engine.balances();
    return keyed(
        c.key(), () -> balances.topUp(user, amount), key -> balances.topUp(user, amount, key));
  }

  private Outcome<Balance> withdraw(Call.Withdraw c) {
    UserId user = user(c.user());
    Money amount = Money.of(c.amount());
    Balances balances = engine.balances();
    return keyed(
        c.key(),
        () -> balances.withdraw(user, amount),
        key -> balances.withdraw(user, amount, key));
  }

  private Outcome<Coupon> createCoupon(Call.CreateCoupon c) {
    NewCoupon made = coupon(c.terms(), c.quantity());
    made = c.validSeconds() == 0 ? made : made.validFor(Duration.ofSeconds(c.validSeconds()));
    made = c.openFrom() == null ? made : made.issueFrom(start.plusSeconds(c.openFrom()));
    made = c.openUntil() == null ? made : made.issueUntil(start.plusSeconds(c.openUntil()));
    made = c.usableUntil() == null ? made : made.usableUntil(start.plusSeconds(c.usableUntil()));
    NewCoupon coupon = c.externalId() == null ? made : made.externalId(c.externalId());
    Coupons coupons = engine.coupons();
    return keyed(c.key(), () -> coupons.create(coupon), key -> coupons.create(coupon, key));
  }

  private static NewCoupon coupon(Call.Terms terms, long quantity) {
    NewCoupon coupon =
        terms.isPercent()
            ? NewCoupon.percent((int) Math.min(terms.discount(), Integer.MAX_VALUE), quantity)
            : NewCoupon.of(Money.of(terms.discount()), quantity);
    coupon = terms.atMost() == null ? coupon : coupon.atMost(Money.of(terms.atMost()));
    return terms.minimum() == 0 ? coupon : coupon.minimumOrder(Money.of(terms.minimum()));
  }

  private Outcome<Coupon> extend(Call.Extend c) {
    CouponId coupon = coupon(c.coupon());
    Coupons coupons = engine.coupons();
    return keyed(
        c.key(),
        () -> coupons.addQuantity(coupon, c.coupons()),
        key -> coupons.addQuantity(coupon, c.coupons(), key));
  }

  private Outcome<IssuedCoupon> issue(Call.Issue c) {
    CouponId coupon = coupon(c.coupon());
    UserId user = user(c.user());
    Coupons coupons = engine.coupons();
    return keyed(
        c.key(), () -> coupons.issue(coupon, user), key -> coupons.issue(coupon, user, key));
  }

  private CouponId coupon(long number) {
    return CouponId.of(numbers.id(Kind.COUPON, number));
  }

  private UserId user(long number) {
    return UserId.of(numbers.id(Kind.USER, number));
  }
}
