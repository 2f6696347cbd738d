package io.orderingengine.contract.model;

import io.orderingengine.OrderingEngine;
import io.orderingengine.contract.model.Call.AddProduct;
import io.orderingengine.contract.model.Call.AdjustStock;
import io.orderingengine.contract.model.Call.Cancel;
import io.orderingengine.contract.model.Call.ChangePrice;
import io.orderingengine.contract.model.Call.CreateCoupon;
import io.orderingengine.contract.model.Call.Issue;
import io.orderingengine.contract.model.Call.Line;
import io.orderingengine.contract.model.Call.NewOption;
import io.orderingengine.contract.model.Call.Pay;
import io.orderingengine.contract.model.Call.Register;
import io.orderingengine.contract.model.Call.Terms;
import io.orderingengine.contract.model.Call.TopUp;
import io.orderingengine.contract.model.Call.Withdraw;
import io.orderingengine.contract.model.drivers.EngineDriver;
import io.orderingengine.contract.model.drivers.EntityNumbers;
import io.orderingengine.contract.model.drivers.EntityNumbers.Kind;
import io.orderingengine.contract.model.rules.ReferenceModel;
import io.orderingengine.contract.support.ContractClock;
import io.orderingengine.event.EventType;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.CommandKeyRow;
import io.orderingengine.spi.EventRow;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Generates calls for concurrent clients of several engines, and checks that the results are
 * serializable. The stored idempotency keys reveal the commit order. A price change takes no key,
 * so its event stands in for one.
 *
 * <p>The committed calls are replayed on the model, in commit order or an equivalent order. The
 * model must accept them all and end with the same rows as the store. Each rejection must be valid
 * in some state that existed while the rejected call was running.
 *
 * <p>Not thread-safe: only one client may run at a time.
 */
public final class SerializabilityChecker {
  private static final int USERS = 3;

  /** Without the opening prices, so that the first change to each price is committed. */
  private static final List<Long> PRICES = List.of(1L, 2L, 4L, 5L, 6L, 8L, 9L);

  private final Instant start;
  private final Duration unpaidFor;
  private final Clock clock;
  private final EntityNumbers numbers = new EntityNumbers();
  private final Map<String, Call> calls = new HashMap<>();

  /** Maps each call's idempotency key to the number of commits that preceded its first attempt. */
  private final Map<String, Integer> commitsAtStart = new HashMap<>();

  private final List<RejectedCall> rejected = new ArrayList<>();
  private final List<String> accepted = new ArrayList<>();
  private int keys;

  /**
   * A rejected call.
   *
   * @param from the number of commits that existed when the call began
   * @param until the number of commits that existed when the call ended
   */
  private record RejectedCall(
      String key, Call call, String reason, int from, int until, Instant begun, Instant ended) {}

  /** A generated call and its idempotency key. */
  public record PlannedCall(String key, Object call) {}

  /** Creates a checker for engines that all use the given clock. */
  public SerializabilityChecker(Clock clock, Duration unpaidFor) {
    this.clock = clock;
    this.unpaidFor = unpaidFor;
    start = clock.instant();
  }

  private String key() {
    return "k" + ++keys;
  }

  private PlannedCall planned(Call call, String key) {
    calls.put(key, call);
    return new PlannedCall(key, call);
  }

  /**
   * Returns the calls that set up the shop. Users, stock and coupons are scarce, so that calls
   * conflict often.
   */
  public List<PlannedCall> setupCalls() {
    List<PlannedCall> all = new ArrayList<>();
    for (int i = 0; i < USERS; i++) {
      String key = key();
      all.add(planned(new Register("Ada", null, 100, key), key));
    }
    String product = key();
    List<NewOption> options =
        List.of(new NewOption(7, 6, null, null), new NewOption(3, 4, null, 2L));
    all.add(planned(new AddProduct(null, options, product), product));
    String coupon = key();
    Terms five = new Terms(5, false, null, 0);
    all.add(planned(new CreateCoupon(five, 2, 9_999, null, null, null, null, coupon), coupon));
    return all;
  }

  /**
   * Returns a random call for a client.
   *
   * @param orders the numbers of the orders that the client has placed
   */
  public PlannedCall next(long client, List<Long> orders, Random random) {
    String key = key();
    long user = 1 + client % USERS;
    long option = 1L + random.nextInt(2);
    long coupon = 1L + random.nextInt(2);
    Long issued = numbers.isKnown(Kind.ISSUED, coupon) && random.nextInt(3) == 0 ? coupon : null;
    List<Line> lines = List.of(new Line(option, 1L + random.nextInt(2)));
    long order = orders.isEmpty() ? 0 : orders.get(random.nextInt(orders.size()));
    Call call =
        switch (random.nextInt(order == 0 ? 10 : 14)) {
          case 0 -> new TopUp(user, 9, key);
          case 1 -> new Withdraw(user, 30, key);
          case 2 -> new AdjustStock(option, random.nextInt(2) == 0 ? -1L : 1L, key);
          case 3 -> new ChangePrice(option, PRICES.get(random.nextInt(PRICES.size())));
          case 4, 5 -> new Issue(1, user, key);
          case 10, 11 -> new Cancel(null, order, key);
          case 12, 13 -> new Pay(null, order, key);
          case 6, 7 -> new Call.Order(false, user, lines, issued, 0, null, null, 0, 0, key);
          default -> new Call.Order(true, user, lines, issued, 0, null, null, 0, 0, key);
        };
    return planned(
        call,
        call instanceof ChangePrice c ? priceKey(numbers.id(Kind.OPTION, option), c.price()) : key);
  }

  private static String priceKey(long optionId, long price) {
    return "price " + price + " of " + optionId;
  }

  /** Returns the keys of a commit's calls in the order of the calls, which its events show. */
  public static List<CommandKeyRow> keysOf(Changes commit) {
    List<CommandKeyRow> keys = new ArrayList<>(commit.inserts(Table.COMMAND_KEYS));
    int next = 0;
    for (EventRow event : commit.inserts(Table.EVENTS)) {
      long subject = event.subjectId();
      if (event.type() == EventType.PRICE_CHANGED) {
        String key = priceKey(subject, event.amount());
        keys.add(next, new CommandKeyRow(0, "price", key, "", subject, event.createdAt()));
      }
      next += 1 + keys.stream().skip(next).map(CommandKeyRow::resultId).toList().indexOf(subject);
    }
    return keys;
  }

  /**
   * Executes a call on an engine and records the result.
   *
   * @return the number of the order that the call returned, or 0
   */
  public long execute(
      PlannedCall planned,
      OrderingEngine engine,
      OrderingStore store,
      List<CommandKeyRow> commits) {
    int from = commits.size();
    commitsAtStart.putIfAbsent(planned.key(), from);
    Instant begin = clock.instant();
    Call call = (Call) planned.call();
    String answer =
        new EngineDriver(engine, store, new ContractClock(start), false, numbers)
            .execute(call)
            .get();
    if (ResultFormat.isAccepted(answer)) {
      accepted.add(planned.key());
    } else {
      rejected.add(
          new RejectedCall(
              planned.key(), call, code(answer), from, commits.size(), begin, clock.instant()));
    }
    return answer.startsWith("order ") ? Long.parseLong(answer.substring("order ".length())) : 0;
  }

  private static String code(String answer) {
    return answer.split(" ", 3)[1];
  }

  /** Describes the first difference from the model. Returns empty if there is none. */
  public Optional<String> difference(List<CommandKeyRow> commits, StoreQueries queries) {
    List<String> written = commits.stream().map(CommandKeyRow::idempotencyKey).toList();
    List<String> once =
        written.stream().filter(key -> !(calls.get(key) instanceof ChangePrice)).toList();
    if (once.stream().distinct().count() < once.size()) {
      return Optional.of("a key was used twice: " + written);
    }
    if (!written.containsAll(accepted)) {
      return Optional.of("accepted, but not written: " + accepted + " " + written);
    }
    List<CommandKeyRow> order =
        firstRejectedCommit(commits).isPresent() ? reordered(commits) : commits;
    Optional<String> rejectedCommit = firstRejectedCommit(order);
    if (rejectedCommit.isPresent()) {
      return rejectedCommit;
    }
    var replay = new Replay(order);
    List<String> rows = withoutEvents(StoreRowFormatter.of(queries, replay.order, time -> time));
    List<String> expected = withoutEvents(replay.model.lines());
    if (!rows.equals(expected)) {
      List<String> more = new ArrayList<>(rows);
      expected.forEach(more::remove);
      List<String> fewer = new ArrayList<>(expected);
      rows.forEach(fewer::remove);
      return Optional.of("only the store has " + more + ", only the model " + fewer);
    }
    return rejected.stream()
        .filter(each -> written.contains(each.key()) || !isJustified(each, order))
        .findFirst()
        .map(Record::toString);
  }

  /** Describes the first commit that the model rejects, if any. */
  private Optional<String> firstRejectedCommit(List<CommandKeyRow> commits) {
    var replay = new Replay(List.of());
    for (CommandKeyRow commit : commits) {
      String answer = replay.answer(commit);
      if (!ResultFormat.isAccepted(answer)) {
        return Optional.of(
            commit + " " + calls.get(commit.idempotencyKey()) + ": the model says " + answer);
      }
    }
    return Optional.empty();
  }

  /**
   * Reorders the commits so that the model accepts them, if possible.
   *
   * <p>A group commit can buy one unit and restock another, which leaves the stock unchanged. Such
   * a group succeeds even if other commits have sold all units since the group read the stock. The
   * result is the same as if the group had run before those commits, so this method moves the group
   * ahead of them. A call is never moved ahead of a commit that finished before the call began.
   */
  private List<CommandKeyRow> reordered(List<CommandKeyRow> commits) {
    List<CommandKeyRow> order = new ArrayList<>();
    int next = 0;
    while (next < commits.size()) {
      int first = next;
      Instant time = commits.get(first).createdAt();
      int earliest = 0;
      while (next < commits.size() && commits.get(next).createdAt().equals(time)) {
        earliest = Math.max(earliest, commitsAtStart.get(commits.get(next).idempotencyKey()));
        order.add(commits.get(next++));
      }
      List<CommandKeyRow> ended = commits.subList(0, earliest);
      for (int at = first;
          at > 0 && !ended.contains(order.get(at - 1)) && firstRejectedCommit(order).isPresent();
          at--) {
        Collections.rotate(order.subList(at - 1, at + next - first), -1);
      }
    }
    return order;
  }

  /**
   * Filters out the lines that describe events, because the store deletes events after delivery.
   */
  private static List<String> withoutEvents(List<String> lines) {
    return lines.stream().filter(line -> !line.startsWith("event ")).toList();
  }

  /**
   * Returns whether the model gives the same rejection in some state that existed while the call
   * was running.
   */
  private boolean isJustified(RejectedCall call, List<CommandKeyRow> commits) {
    return IntStream.rangeClosed(call.from(), call.until())
            .anyMatch(read -> isJustifiedAfter(call, commits.subList(0, read)))
        || IntStream.rangeClosed(call.from(), call.until())
            .anyMatch(read -> isJustifiedInGroup(call, commits, read));
  }

  /**
   * Returns whether the model gives the same rejection if the call ran in a group commit. Such a
   * call sees the commits before index {@code read}, plus the earlier commands of its own group.
   * Other concurrent commits are treated as if they came after the group.
   */
  private boolean isJustifiedInGroup(RejectedCall call, List<CommandKeyRow> commits, int read) {
    for (int first = read + 1; first < call.until(); first++) {
      List<CommandKeyRow> before = new ArrayList<>(commits.subList(0, read));
      Instant time = commits.get(first).createdAt();
      for (int next = first;
          next < call.until() && commits.get(next).createdAt().equals(time);
          next++) {
        before.add(commits.get(next));
        if (isJustifiedAfter(call, before)) {
          return true;
        }
      }
    }
    return false;
  }

  /**
   * Returns whether the model rejects the call after the given commits. Checks at both the call's
   * start time and its end time, because the engine could have read the clock at any point during
   * the call.
   */
  private boolean isJustifiedAfter(RejectedCall call, List<CommandKeyRow> before) {
    return Stream.of(call.begun(), call.ended())
        .map(now -> new Replay(before).reject(call.call(), now))
        .anyMatch(call.reason()::equals);
  }

  /** Replays commits on a new model, and numbers the entities that they create. */
  private final class Replay {
    final ReferenceModel model = new ReferenceModel(start, unpaidFor);
    final EntityNumbers order = new EntityNumbers();

    Replay(List<CommandKeyRow> commits) {
      commits.forEach(this::answer);
    }

    /**
     * Returns the model's rejection code for a call at the given time, or "" if the call is
     * accepted.
     */
    String reject(Call call, Instant now) {
      model.now = now;
      String answer = model.apply(renumbered(call));
      return ResultFormat.isAccepted(answer) ? "" : code(answer);
    }

    String answer(CommandKeyRow commit) {
      Call call = calls.get(commit.idempotencyKey());
      model.now = commit.createdAt();
      String answer = model.apply(renumbered(call));
      note(call, commit.resultId());
      return answer;
    }

    private void note(Call call, long id) {
      if (call instanceof Register) {
        order.register(Kind.USER, id);
      } else if (call instanceof CreateCoupon) {
        order.register(Kind.COUPON, id);
      } else if (call instanceof Issue) {
        order.register(Kind.ISSUED, id);
      } else if (call instanceof Call.Order) {
        order.register(Kind.ORDER, id);
      } else if (call instanceof AddProduct) {
        order.register(Kind.PRODUCT, id);
        order.register(Kind.OPTION, numbers.id(Kind.OPTION, 1));
        order.register(Kind.OPTION, numbers.id(Kind.OPTION, 2));
        order.markLimited(2);
      }
    }

    /**
     * Converts a call's entity numbers from the clients' numbering to the model's. Clients number
     * entities as responses arrive, but the model numbers them in commit order.
     */
    Call renumbered(Call call) {
      if (call instanceof Pay c) {
        return new Pay(c.user(), number(Kind.ORDER, c.order()), c.key());
      } else if (call instanceof Cancel c) {
        return new Cancel(c.user(), number(Kind.ORDER, c.order()), c.key());
      } else if (call instanceof Call.Order c && c.issuedCoupon() != null) {
        return new Call.Order(
            c.paysNow(),
            c.user(),
            c.lines(),
            number(Kind.ISSUED, c.issuedCoupon()),
            c.discount(),
            c.externalId(),
            c.payWithinSeconds(),
            c.fee(),
            c.fromBalance(),
            c.key(),
            c.expectedPayment());
      }
      return call;
    }

    private long number(Kind kind, long clientNumber) {
      return order.number(kind, numbers.id(kind, clientNumber));
    }
  }
}
