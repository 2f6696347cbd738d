package io.orderingengine.jdbi.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.junit.jupiter.api.Named.named;

import com.alibaba.druid.filter.FilterAdapter;
import com.alibaba.druid.filter.stat.StatFilter;
import com.alibaba.druid.pool.DruidDataSource;
import com.mchange.v2.c3p0.AbstractConnectionCustomizer;
import com.mchange.v2.c3p0.ComboPooledDataSource;
import com.p6spy.engine.spy.P6DataSource;
import com.zaxxer.hikari.HikariDataSource;
import io.agroal.api.AgroalDataSource;
import io.agroal.api.AgroalPoolInterceptor;
import io.agroal.api.configuration.supplier.AgroalDataSourceConfigurationSupplier;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.JdbiStoreBuilder;
import io.orderingengine.jdbi.Schema;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.JdbcProxy;
import io.orderingengine.jdbi.fixture.MugShopFixture;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.jdbi.fixture.TestDatabase;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import javax.sql.DataSource;
import net.ttddyy.dsproxy.proxy.JdbcProxyFactory;
import net.ttddyy.dsproxy.proxy.ProxyConfig;
import net.ttddyy.dsproxy.support.ProxyDataSource;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.apache.commons.dbcp2.BasicDataSource;
import org.apache.tomcat.jdbc.pool.ConnectionPool;
import org.apache.tomcat.jdbc.pool.JdbcInterceptor;
import org.apache.tomcat.jdbc.pool.PooledConnection;
import org.h2.Driver;
import org.h2.jdbcx.JdbcConnectionPool;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.target.HotSwappableTargetSource;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.IsolationLevelDataSourceAdapter;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.SimpleDriverDataSource;
import org.springframework.jdbc.datasource.UserCredentialsDataSourceAdapter;

/** Tests which data sources the store accepts without a declaration. */
final class ThreadBoundDataSourceTest {
  private static final String URL = "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1";
  private static final DataSource DRIVER = new DriverManagerDataSource(URL);

  /** Stands for a wrapper that selects the tenant from a thread local. */
  private static final DataSource TENANTS = new DelegatingDataSource(DRIVER) {};

  public static final class TomcatHook extends JdbcInterceptor {
    @Override
    public void reset(ConnectionPool pool, PooledConnection connection) {}
  }

  public static final class C3p0Hook extends AbstractConnectionCustomizer {}

  @BeforeAll
  static void createTables() {
    Schema.in(DRIVER).migrate();
  }

  private static Named<Callable<DataSource>> form(String name, Callable<DataSource> source) {
    return named(name, source);
  }

  static Stream<Named<Callable<DataSource>>> unknown() {
    return Stream.of(
        form("own wrapper", () -> TENANTS),
        form(
            "dynamic proxy",
            () -> JdbcProxy.of(DataSource.class, DRIVER, (name, call) -> call.call())),
        form("subclass of a driver's source", () -> new DriverManagerDataSource(URL) {}),
        form("subclass of a pool", () -> hikari(new LendingPool())),
        form("behind Spring's lazy proxy", () -> new LazyConnectionDataSourceProxy(TENANTS)),
        form("as the lazy proxy's replica", ThreadBoundDataSourceTest::withUnknownReplica),
        form("behind datasource-proxy", () -> new ProxyDataSource(TENANTS)),
        form("behind its dynamic proxy", () -> dynamicDataSourceProxy(TENANTS)),
        form("behind p6spy", () -> new P6DataSource(TENANTS)),
        form("behind an AOP proxy", () -> (DataSource) new ProxyFactory(TENANTS).getProxy()),
        form("aspect", () -> withAspect(false)),
        form("aspect on a pool's class", () -> withAspect(true)),
        form(
            "changing AOP target",
            () -> ProxyFactory.getProxy(DataSource.class, new HotSwappableTargetSource(DRIVER))),
        form("credentials per thread", () -> over(new UserCredentialsDataSourceAdapter())),
        form("its subclass", () -> over(new IsolationLevelDataSourceAdapter())),
        form("Tomcat interceptor", () -> tomcat("ConnectionState;" + TomcatHook.class.getName())),
        form("Druid filter", () -> druid(new FilterAdapter() {})),
        form("c3p0 customizer", () -> c3p0(C3p0Hook.class.getName())),
        form("Agroal interceptor", () -> agroal(new AgroalPoolInterceptor() {})));
  }

  static Stream<Named<Callable<DataSource>>> known() {
    return Stream.of(
        form("HikariCP", () -> hikari(new HikariDataSource())),
        form("configured subclass of HikariCP", () -> hikari(new HikariDataSource() {})),
        form("Tomcat", () -> tomcat("ConnectionState;SlowQueryReport(threshold=10000)")),
        form("Druid", () -> druid(new StatFilter())),
        form("c3p0", () -> c3p0(null)),
        form("Agroal", ThreadBoundDataSourceTest::agroal),
        form("DBCP", ThreadBoundDataSourceTest::dbcp),
        form("H2's pool", () -> JdbcConnectionPool.create(URL, "", "")),
        form("Spring's driver source", () -> new SimpleDriverDataSource(new Driver(), URL)),
        form(
            "nested proxies",
            () -> new LazyConnectionDataSourceProxy(new P6DataSource(new ProxyDataSource(DRIVER)))),
        form("datasource-proxy's dynamic proxy", () -> dynamicDataSourceProxy(DRIVER)),
        form("AOP proxy without advice", () -> (DataSource) new ProxyFactory(DRIVER).getProxy()));
  }

  @ParameterizedTest
  @MethodSource("unknown")
  void unknownFormNeedsTheDeclaration(Callable<DataSource> form) throws Exception {
    DataSource source = form.call();
    assertThatIllegalStateException()
        .isThrownBy(JdbiStore.of(source)::build)
        .withMessageContainingAll(
            ".sameForAllThreads(true)", "same-for-all-threads", "each tenant");
    assertSells(JdbiStore.of(source).sameForAllThreads(true), source);
  }

  @ParameterizedTest
  @MethodSource("known")
  void knownFormNeedsNoSetting(Callable<DataSource> form) throws Exception {
    DataSource source = form.call();
    assertSells(JdbiStore.of(source), source);
  }

  @OnEachDatabase
  void driversOwnSourceNeedsNoSetting(DatabaseKind kind) {
    try (TestDatabase database = kind.take();
        JdbiStore store =
            JdbiStore.of(database.unpooled()).tablePrefix(database.prefix()).build()) {
      assertThat(store.isReadOnly()).isFalse();
    }
  }

  private static void assertSells(JdbiStoreBuilder store, DataSource source) throws Exception {
    try (var shop = new MugShopFixture(store.build())) {
      shop.assertSells();
    }
    if (source instanceof AutoCloseable pool) {
      pool.close();
    } else if (source instanceof org.apache.tomcat.jdbc.pool.DataSource pool) {
      pool.close();
    }
  }

  private static final class LendingPool extends HikariDataSource {
    @Override
    public Connection getConnection() throws SQLException {
      Connection connection = super.getConnection();
      connection.setSchema("PUBLIC");
      return connection;
    }
  }

  private static DataSource hikari(HikariDataSource pool) {
    pool.setJdbcUrl(URL);
    return pool;
  }

  private static DataSource over(DelegatingDataSource wrapper) {
    wrapper.setTargetDataSource(DRIVER);
    return wrapper;
  }

  private static DataSource withUnknownReplica() {
    var lazy = new LazyConnectionDataSourceProxy(DRIVER);
    lazy.setReadOnlyDataSource(TENANTS);
    return lazy;
  }

  private static DataSource dynamicDataSourceProxy(DataSource target) {
    return JdbcProxyFactory.DEFAULT.createDataSource(target, ProxyConfig.Builder.create().build());
  }

  private static DataSource withAspect(boolean asSubclass) {
    var proxy = new ProxyFactory(hikari(new HikariDataSource()));
    proxy.setProxyTargetClass(asSubclass);
    proxy.setOpaque(asSubclass);
    proxy.addAdvice((MethodInterceptor) MethodInvocation::proceed);
    return (DataSource) proxy.getProxy();
  }

  private static DataSource tomcat(String interceptors) {
    var pool = new org.apache.tomcat.jdbc.pool.DataSource();
    pool.setDataSource(DRIVER);
    pool.setJdbcInterceptors(interceptors);
    return pool;
  }

  private static DataSource druid(FilterAdapter filter) {
    var pool = new DruidDataSource();
    pool.setUrl(URL);
    pool.setProxyFilters(List.of(filter));
    return pool;
  }

  private static DataSource c3p0(String customizer) {
    var pool = new ComboPooledDataSource();
    pool.setJdbcUrl(URL);
    pool.setConnectionCustomizerClassName(customizer);
    return pool;
  }

  private static DataSource agroal(AgroalPoolInterceptor... interceptors) throws SQLException {
    AgroalDataSource pool =
        AgroalDataSource.from(
            new AgroalDataSourceConfigurationSupplier()
                .connectionPoolConfiguration(
                    it -> it.maxSize(10).connectionFactoryConfiguration(to -> to.jdbcUrl(URL))));
    pool.setPoolInterceptors(List.of(interceptors));
    return pool;
  }

  private static DataSource dbcp() {
    var pool = new BasicDataSource();
    pool.setUrl(URL);
    return pool;
  }
}
