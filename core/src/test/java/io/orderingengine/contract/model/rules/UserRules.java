package io.orderingengine.contract.model.rules;

import io.orderingengine.contract.model.Call;
import io.orderingengine.contract.model.Call.ChangeUser;
import io.orderingengine.contract.model.Call.Erase;
import io.orderingengine.contract.model.Call.Register;
import io.orderingengine.contract.model.Call.TopUp;
import io.orderingengine.contract.model.Call.Withdraw;
import io.orderingengine.contract.model.ResultFormat;
import io.orderingengine.contract.model.rules.ModelState.User;
import io.orderingengine.order.NotErasable;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;

/** The model's rules for users and their balances. */
final class UserRules {
  private final ReferenceModel model;

  UserRules(ReferenceModel model) {
    this.model = model;
  }

  String register(Register c) {
    if (c.opening() < 0) {
      return ResultFormat.INVALID_ARGUMENT;
    }
    List<Object> content = Arrays.asList(c.name(), c.externalId(), c.opening());
    return model.keyed("register", 0, c.key(), content, () -> registerOnce(c));
  }

  private String registerOnce(Register c) {
    if (model.isTaken("user", c.externalId())) {
      return ResultFormat.line("user", model.rows.externalIds.get("user" + c.externalId()));
    }
    User user = new User();
    user.id = model.rows.users.size() + 1L;
    user.name = c.name();
    user.externalId = c.externalId();
    user.balance = c.opening();
    user.created = model.now;
    user.modified = model.now;
    user.changed = model.now;
    model.rows.users.put(user.id, user);
    model.claimExternalId("user", c.externalId(), user.id);
    model.write("history", user.id, "TOP_UP", c.opening(), null, null, model.now);
    model.write("event", "USER_REGISTERED", user.id, user.id, c.opening(), 0, model.now);
    return ResultFormat.line("user", user.id);
  }

  String change(ChangeUser c) {
    return change(c.user(), "USER_CHANGED", user -> named(user, c.name(), c.email()));
  }

  String erase(Erase c, DebtRules debts) {
    User user = model.rows.users.get(c.user());
    if (user != null && !user.isErased()) {
      List<Long> open =
          model.rows.orders.values().stream()
              .filter(order -> order.user == user && debts.isOpen(order))
              .sorted(Comparator.comparing(order -> order.created))
              .limit(NotErasable.MAX_ORDERS)
              .map(order -> order.id)
              .toList();
      if (user.balance > 0 || !open.isEmpty()) {
        return ResultFormat.rejection("NOT_ERASABLE", user.id, open, user.balance);
      }
    }
    return change(c.user(), "USER_ERASED", this::erase);
  }

  private String change(long id, String event, Consumer<User> change) {
    User user = model.rows.users.get(id);
    if (user == null) {
      return ResultFormat.rejection("USER_NOT_FOUND", id);
    }
    List<Object> before = Arrays.asList(user.name, user.email, user.externalId);
    change.accept(user);
    if (!before.equals(Arrays.asList(user.name, user.email, user.externalId))) {
      user.changed = model.modified(user.changed);
      model.write("event", event, user.id, user.id, 0, 0, model.now);
    }
    return ResultFormat.line("user", user.id);
  }

  private static void named(User user, String name, String email) {
    user.name = name;
    user.email = email;
  }

  private void erase(User user) {
    model.rows.externalIds.remove("user" + user.externalId);
    user.externalId = null;
    named(user, "", null);
    model.rows.orders.values().stream()
        .filter(order -> order.user == user)
        .forEach(order -> order.metadata.clear());
  }

  String topUp(TopUp c) {
    return c.amount() < 1
        ? ResultFormat.INVALID_ARGUMENT
        : model.keyed("top-up", c.user(), c.key(), c.amount(), () -> topUpOnce(c));
  }

  private String topUpOnce(TopUp c) {
    User user = model.rows.users.get(c.user());
    if (user == null) {
      return ResultFormat.rejection("USER_NOT_FOUND", c.user());
    }
    if (user.balance > Long.MAX_VALUE - c.amount()) {
      return ResultFormat.rejection("AMOUNT_OUT_OF_RANGE", "balance", c.amount());
    }
    model.move(user, c.amount(), "TOP_UP", null, null);
    model.write("event", "BALANCE_TOPPED_UP", user.id, user.id, c.amount(), 0, model.now);
    return ResultFormat.line("user", user.id);
  }

  String withdraw(Withdraw c) {
    return c.amount() < 1
        ? ResultFormat.INVALID_ARGUMENT
        : model.keyed("withdraw", c.user(), c.key(), c.amount(), () -> withdrawOnce(c));
  }

  private String withdrawOnce(Withdraw c) {
    User user = model.rows.users.get(c.user());
    if (user == null) {
      return ResultFormat.rejection("USER_NOT_FOUND", c.user());
    }
    if (user.balance < c.amount()) {
      return ResultFormat.rejection("INSUFFICIENT_BALANCE", user.id, c.amount(), user.balance);
    }
    model.move(user, -c.amount(), "WITHDRAWAL", null, null);
    model.write("event", "BALANCE_WITHDRAWN", user.id, user.id, c.amount(), 0, model.now);
    return ResultFormat.line("user", user.id);
  }

  String transfer(Call.Transfer c) {
    return c.amount() < 1 || c.from() == c.to()
        ? ResultFormat.INVALID_ARGUMENT
        : model.keyed("transfer", c.from(), c.key(), c, () -> transferOnce(c));
  }

  private String transferOnce(Call.Transfer c) {
    User sender = model.rows.users.get(c.from());
    if (sender != null && sender.balance >= c.amount()) {
      User recipient = model.rows.users.get(c.to());
      if (recipient != null
          && recipient.isErased()
          && recipient.balance <= Long.MAX_VALUE - c.amount()) {
        return ResultFormat.rejection("USER_ERASED", recipient.id);
      }
      String credit = topUpOnce(new TopUp(c.to(), c.amount(), null));
      if (!ResultFormat.isAccepted(credit)) {
        return credit;
      }
    }
    return withdrawOnce(new Withdraw(c.from(), c.amount(), null));
  }
}
