package io.orderingengine.jdbi.faults;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.exception.StoreException;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.TestSql;
import io.orderingengine.jdbi.fixture.Waits;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/**
 * A child process in which two engines sell scarce stock while {@link OutOfMemoryError}s are
 * thrown. It exits with 0 if the stored orders match all answers and both engines still work.
 */
final class OutOfMemorySaleMain {
  private static final int CALLERS = 8;

  /** On a busy machine, a few faults can all pass while every caller waits for the database. */
  private static final int SPARE_FAULTS = 40;

  private static final long SECOND = Duration.ofSeconds(1).toNanos();
  private static final byte ACKNOWLEDGED = 1;
  private static final byte REFUSED = 2;

  /** The answer to each checkout. Allocated in advance, so that recording cannot fail. */
  private final byte[] answers = new byte[2_000_000];

  private final AtomicInteger checkouts = new AtomicInteger();
  private final AtomicInteger failedCalls = new AtomicInteger();
  private final FaultySockets sockets = new FaultySockets();
  private final Random random = new Random(1);
  private final String url;
  private final String prefix;
  private final List<OrderingEngine> engines;
  private final ProductOptionId mug;
  private final Checkout cart;
  private int raisedErrors;
  private volatile boolean isOver;
  private volatile Object[] ballast;

  private OutOfMemorySaleMain(String url, String prefix) {
    this.url = url;
    this.prefix = prefix;
    engines = List.of(engine(), engine());
    NewUser ada = NewUser.named("Ada").openingBalance(Money.of(answers.length));
    UserId user = engines.get(0).users().register(ada).orElseThrow().id();
    NewProduct product = NewProduct.named("Mug", Money.of(1), 0);
    mug = engines.get(0).catalog().add(product).orElseThrow().options().get(0).id();
    cart = Checkout.by(user).item(mug, 1);
  }

  /** The arguments are the URL, the table prefix, "heap" or "socket", and the number of faults. */
  public static void main(String[] arguments) throws Exception {
    var sale = new OutOfMemorySaleMain(arguments[0], arguments[1]);
    boolean callersEnded = sale.run(arguments[2].equals("heap"), Integer.parseInt(arguments[3]));
    if (!sale.rowsMatchAnswers() || !callersEnded) {
      throw new AssertionError(callersEnded ? "an answer was wrong" : "a caller hangs");
    }
    if (!sale.wasReachedByFault()) {
      throw new AssertionError("no fault has reached an engine");
    }
    sale.requireWorkingEngines();
  }

  private OrderingEngine engine() {
    var config = new HikariConfig();
    config.setDataSource(sockets.dataSource(url));
    JdbiStore store = JdbiStore.of(new HikariDataSource(config)).tablePrefix(prefix).build();
    return OrderingEngine.builder().manualMaintenance().store(store).build();
  }

  private boolean run(boolean fillsHeap, int faults) throws InterruptedException {
    var unused = engines.get(0).maintenance().start();
    List<Thread> callers = new ArrayList<>();
    for (int i = 0; i < CALLERS; i++) {
      OrderingEngine engine = engines.get(i % 2);
      callers.add(new Thread(() -> sell(engine)));
      callers.get(i).setDaemon(true);
      callers.get(i).start();
    }
    // A class that fails to initialize stays unusable. So sell for a while, and close a connection,
    // for which MySQL's driver initializes a further class.
    TestSql.query(DatabaseKind.at(url), "SELECT 1");
    LockSupport.parkNanos(5 * SECOND);
    for (int i = 0; i < faults + (wasReachedByFault() ? 0 : SPARE_FAULTS); i++) {
      if (fillsHeap) {
        fillHeap();
      } else {
        sockets.arm(1 + random.nextInt(20), SocketFault.ERROR);
      }
      LockSupport.parkNanos(SECOND / 2);
      raisedErrors += !fillsHeap && sockets.disarm() == 0 ? 1 : 0;
    }
    isOver = true;
    long end = System.currentTimeMillis() + Duration.ofSeconds(90).toMillis();
    for (Thread caller : callers) {
      caller.join(Math.max(1, end - System.currentTimeMillis()));
    }
    boolean haveEnded = callers.stream().noneMatch(Thread::isAlive);
    if (!haveEnded) {
      Thread.getAllStackTraces()
          .forEach(
              (thread, stack) ->
                  System.out.println(thread.getName() + ": " + Arrays.toString(stack)));
    }
    return haveEnded;
  }

  private boolean wasReachedByFault() {
    return raisedErrors + failedCalls.get() > 0;
  }

  /** Fills the heap, and competes for all memory that becomes free during the next 50 ms. */
  private void fillHeap() {
    int size = 64 << random.nextInt(8);
    allocateUntilFull(1 << 16);
    long end = System.nanoTime() + SECOND / 20;
    do {
      allocateUntilFull(size);
    } while (System.nanoTime() - end < 0);
    ballast = null;
  }

  private void allocateUntilFull(int size) {
    try {
      while (true) {
        ballast = new Object[] {ballast, new byte[size]};
      }
    } catch (OutOfMemoryError full) {
      // The heap is full.
    }
  }

  private void sell(OrderingEngine engine) {
    while (!isOver) {
      int number = checkouts.getAndIncrement();
      try {
        if (number % 4 == 0) {
          engine.catalog().adjustStock(mug, 2).orElseThrow();
        } else {
          boolean isAccepted = engine.orders().checkout(cart.externalId("" + number)).isAccepted();
          answers[number] = isAccepted ? ACKNOWLEDGED : REFUSED;
        }
      } catch (StoreException nothingWritten) {
        answers[number] = REFUSED;
        failedCalls.incrementAndGet();
      } catch (RuntimeException | Error unknown) {
        failedCalls.incrementAndGet(); // the engine has promised nothing
      }
    }
  }

  private boolean rowsMatchAnswers() {
    Set<String> stored =
        new HashSet<>(
            TestSql.query(DatabaseKind.at(url), "SELECT external_id FROM " + prefix + "order"));
    long acknowledged = answered(ACKNOWLEDGED).count();
    long lost = answered(ACKNOWLEDGED).filter(number -> !stored.contains("" + number)).count();
    long unwanted = answered(REFUSED).filter(number -> stored.contains("" + number)).count();
    System.out.printf(
        "result: %s calls failed, %s of %s acknowledged orders lost, %s of %s refused orders stored%n",
        failedCalls, lost, acknowledged, unwanted, answered(REFUSED).count());
    return acknowledged > 0 && lost + unwanted == 0;
  }

  private IntStream answered(byte answer) {
    return IntStream.range(0, checkouts.get()).filter(number -> answers[number] == answer);
  }

  /** Places an order with each engine, and waits until maintenance has expired both. */
  private void requireWorkingEngines() throws Exception {
    List<OrderId> unpaid = new ArrayList<>();
    for (OrderingEngine engine : engines) {
      engine.catalog().adjustStock(mug, 1).orElseThrow();
      unpaid.add(engine.orders().place(cart.payWithin(Duration.ofSeconds(1))).orElseThrow().id());
    }
    for (OrderId id : unpaid) {
      Waits.await("the order has expired")
          .until(
              () ->
                  engines.get(1).orders().find(id).orElseThrow().status() == OrderStatus.CANCELLED);
    }
  }
}
