package io.orderingengine.jdbi.database.innodb;

import static io.orderingengine.jdbi.HostConnection.tracking;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.mysql.cj.jdbc.JdbcConnection;
import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.JdbiStoreBuilder;
import io.orderingengine.jdbi.Schema;
import io.orderingengine.jdbi.fixture.JdbcProxy;
import io.orderingengine.jdbi.fixture.MySqlServer;
import io.orderingengine.jdbi.fixture.RequiresMySql;
import io.orderingengine.jdbi.fixture.TestSql;
import io.orderingengine.jdbi.fixture.network.TcpProxy;
import io.orderingengine.order.Checkout;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Watches the {@link MultiQuerySwitch} at the socket, with real drivers and a plain URL. */
@RequiresMySql
@Tag("everything")
class MultiQuerySwitchTest {
  private static final int COM_SET_OPTION = 0x1b;
  private static final int COM_PING = 0x0e;
  private static final int UNKNOWN_COMMAND = 0x7f;
  private static URI server;

  private final AtomicInteger switchedOn = new AtomicInteger();
  private final AtomicBoolean isOn = new AtomicBoolean();
  private final AtomicBoolean changesSessionId = new AtomicBoolean();

  /** The command by which the proxy replaces "off", or null to pass it on. */
  private final AtomicReference<Integer> insteadOfOff = new AtomicReference<>();

  private final TcpProxy proxy = new TcpProxy(server.getPort(), () -> this::forward);
  private final String host = "127.0.0.1:" + proxy.port();

  @BeforeAll
  static void createTables() {
    String url = MySqlServer.withoutMultiQueries(MySqlServer.newUrl());
    server = URI.create(url.substring("jdbc:".length()));
    Schema.in(MySqlServer.dataSource(url)).migrate();
  }

  @AfterEach
  void close() {
    proxy.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"mysql-8.0", "mysql-8.4", "mysql-boot-3.5", "mysql-boot-4"})
  void applicationKeepsItsProtectionAndItsTransactions(String driver) throws Exception {
    URL jar = Path.of("target", "databases", driver + ".jar").toUri().toURL();
    try (var loader = new URLClassLoader(new URL[] {jar}, ClassLoader.getPlatformClassLoader())) {
      for (String settings :
          new String[] {
            "",
            "&useServerPrepStmts=true",
            "&rewriteBatchedStatements=true",
            "&useServerPrepStmts=true&rewriteBatchedStatements=true&elideSetAutoCommits=true"
                + "&useLocalSessionState=true&useLocalTransactionState=true"
          }) {
        Class<?> type = loader.loadClass("com.mysql.cj.jdbc.MysqlDataSource");
        var dataSource = (DataSource) type.getConstructor().newInstance();
        type.getMethod("setUrl", String.class).invoke(dataSource, url("//" + host) + settings);
        assertThat(switchesDuringSales(dataSource, UnaryOperator.identity()))
            .as("switches with %s", settings)
            .isPositive();
      }
    }
  }

  @Test
  void driverKeepsTheServersStatus() throws SQLException {
    try (Connection connection = plain().getConnection()) {
      MultiQuerySwitch.of(connection).whileOn(connection, () -> sendTwoStatements(connection));
      var status = connection.unwrap(JdbcConnection.class).getSession().getServerSession();
      assertThat(status.isAutocommit()).isTrue();
    }
  }

  @Test
  void settingTurnsItOff() throws SQLException {
    assertThat(switchesDuringSales(plain(), store -> store.switchMultiQueries(false))).isZero();
    assertThat(switchedOn).as("switches at startup").hasValue(0);
  }

  @ParameterizedTest
  @ValueSource(strings = {"//%1$s,%1$s", "loadbalance://%s", "replication://%1$s,%1$s"})
  void connectionThatCanMoveBetweenServersIsNotSwitched(String hosts) throws SQLException {
    assertFallsBack(MySqlServer.dataSource(url(hosts.formatted(host))));
    assertThat(switchedOn).as("switches at startup").hasValue(0);
  }

  @Test
  void hiddenConnectionIsNotSwitched() throws SQLException {
    assertFallsBack(
        JdbcProxy.connections(
            plain(),
            (method, proceed) -> {
              if (method.equals("unwrap")) {
                throw new SQLException("this wrapper hides its connection");
              }
              return method.equals("isWrapperFor") ? (Object) false : proceed.call();
            }));
  }

  @Test
  void proxyWithItsOwnSessionIdsIsNotSwitched() throws SQLException {
    changesSessionId.set(true);
    assertFallsBack(plain());
  }

  @ParameterizedTest
  @ValueSource(ints = {COM_PING, UNKNOWN_COMMAND})
  void proxyThatIgnoresOrRefusesSwitchingOffIsFoundAtStartup(int replacement) throws SQLException {
    insteadOfOff.set(replacement);
    assertFallsBack(plain());
  }

  @Test
  void applicationsOwnMultiQueriesStayOn() throws SQLException {
    DataSource own =
        MySqlServer.dataSource(url("//" + host).replace("Queries=false", "Queries=true"));
    try (Connection connection = own.getConnection();
        OrderingEngine engine = engine(JdbiStore.of(plain()).joining(tracking(() -> connection)))) {
      connection.setAutoCommit(false);
      engine.orders().checkout(cart(engine)).orElseThrow();
      connection.rollback();
      sendTwoStatements(connection);
    }
  }

  /** A refusal after startup occurs if only some connections pass through the router. */
  @ParameterizedTest
  @CsvSource({"false, true", "true, true", "false, false", "true, false"})
  void routerThatRefusesMultiQueriesGetsSingleStatements(boolean urlAllows, boolean fromStartup)
      throws SQLException {
    var refuses = new AtomicBoolean(fromStartup);
    var refusals = new AtomicInteger();
    String url = url("//" + host).replace("Queries=false", "Queries=" + urlAllows);
    JdbcProxy.Interceptor router =
        (sql, proceed) -> {
          if (refuses.get() && sql.contains(";") && (urlAllows || isOn.get())) {
            refusals.incrementAndGet();
            throw new SQLException("forbidden with connection sharing", "HY000", 4501);
          }
          return proceed.call();
        };
    var joined = new AtomicReference<Connection>();
    try (HikariDataSource pool = poolOfOne(MySqlServer.dataSource(url));
        OrderingEngine engine =
            engine(
                JdbiStore.of(JdbcProxy.statements(pool, router))
                    .sameForAllThreads(true)
                    .joining(tracking(joined::get)))) {
      refuses.set(true);
      int atStartup = refusals.get();
      sell(
          engine,
          JdbcProxy.statements(pool, router),
          joined,
          urlAllows ? "connection sharing" : "syntax");
      int ofApplication = urlAllows ? 2 : 0;
      assertThat(refusals).hasPositiveValue();
      assertThat(refusals.get() == atStartup + ofApplication)
          .as("the store has stopped trying")
          .isEqualTo(fromStartup);
    }
  }

  private void assertFallsBack(DataSource dataSource) throws SQLException {
    assertThat(switchesDuringSales(dataSource, UnaryOperator.identity())).isZero();
  }

  /** Sells on a pool of one connection, inside and outside the application's transactions. */
  private int switchesDuringSales(DataSource dataSource, UnaryOperator<JdbiStoreBuilder> settings)
      throws SQLException {
    var joined = new AtomicReference<Connection>();
    try (HikariDataSource pool = poolOfOne(dataSource);
        OrderingEngine engine =
            engine(settings.apply(JdbiStore.of(pool).joining(tracking(joined::get))))) {
      int before = switchedOn.get();
      sell(engine, pool, joined, "syntax");
      return switchedOn.get() - before;
    }
  }

  /** Also checks that the application's two multi-statement queries fail with the given text. */
  private void sell(
      OrderingEngine engine, DataSource pool, AtomicReference<Connection> joined, String refusal)
      throws SQLException {
    Checkout cart = cart(engine);
    engine.orders().checkout(cart).orElseThrow();
    for (boolean commits : new boolean[] {false, true}) {
      try (Connection connection = pool.getConnection()) {
        connection.setAutoCommit(false);
        joined.set(connection);
        engine.orders().checkout(cart).orElseThrow();
        joined.set(null);
        if (commits) {
          connection.commit();
        } else {
          connection.rollback();
        }
        assertThatThrownBy(() -> sendTwoStatements(connection)).hasMessageContaining(refusal);
      }
    }
    String orders = "SELECT COUNT(*) FROM ordering_order WHERE user_id = " + cart.userId();
    assertThat(TestSql.query(plain(), orders)).containsExactly("2");
  }

  private static HikariDataSource poolOfOne(DataSource dataSource) {
    var config = new HikariConfig();
    config.setDataSource(dataSource);
    config.setMaximumPoolSize(1);
    return new HikariDataSource(config);
  }

  private static OrderingEngine engine(JdbiStoreBuilder store) {
    return OrderingEngine.builder().manualMaintenance().store(store.build()).build();
  }

  private static Checkout cart(OrderingEngine engine) {
    NewUser ada = NewUser.named("Ada").openingBalance(Money.of(100));
    UserId user = engine.users().register(ada).orElseThrow().id();
    NewProduct product = NewProduct.named("Mug", Money.of(1), 9);
    ProductOptionId mug = engine.catalog().add(product).orElseThrow().options().get(0).id();
    return Checkout.by(user).item(mug, 1);
  }

  private static void sendTwoStatements(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute("SELECT 1; SELECT 2");
    }
  }

  private DataSource plain() {
    return MySqlServer.dataSource(url("//" + host));
  }

  private static String url(String hosts) {
    return "jdbc:mysql:%s%s?%s&sslMode=DISABLED&allowPublicKeyRetrieval=true"
        .formatted(hosts, server.getPath(), server.getQuery());
  }

  /** Forwards packets, each of which has a length of three bytes and a sequence number. */
  private void forward(Socket from, Socket to, boolean fromServer) throws IOException {
    var in = new DataInputStream(from.getInputStream());
    while (true) {
      int header = Integer.reverseBytes(in.readInt());
      byte[] payload = in.readNBytes(header & 0xffffff);
      boolean isFirst = header >>> 24 == 0;
      if (isFirst && fromServer && changesSessionId.get()) {
        payload[indexAfterVersion(payload) + 3] ^= 1;
      } else if (isFirst && !fromServer && payload[0] == COM_SET_OPTION) {
        isOn.set(payload[1] == 0);
        if (payload[1] == 0) {
          switchedOn.incrementAndGet();
        } else if (insteadOfOff.get() != null) {
          payload[0] = insteadOfOff.get().byteValue();
        }
      }
      var packet = ByteBuffer.allocate(4 + payload.length).putInt(Integer.reverseBytes(header));
      to.getOutputStream().write(packet.put(payload).array());
    }
  }

  private static int indexAfterVersion(byte[] handshake) {
    int end = 0;
    while (handshake[end] != 0) {
      end++;
    }
    return end + 1;
  }
}
