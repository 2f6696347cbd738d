package io.orderingengine.jdbi.host;

import static io.orderingengine.jdbi.host.OptionalDependencies.get;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Rejects a command in a Spring transaction on the store's database, for a store that does not join
 * it. Thread-safe.
 *
 * <p>Databases are compared by their URLs, because the transaction manager may have another proxy
 * of the store's pool, or another pool.
 */
public final class SpringTransactionCheck {
  private static final String THREAD_STATE =
      "org.springframework.transaction.support.TransactionSynchronizationManager";

  /** The starter adds this synchronization for {@code ordering-engine.allow-separate-commits}. */
  private static final String DECLARATION = "io.orderingengine.spring.SeparateCommits";

  /** What a resource that Spring has bound to the thread shows about the transaction. */
  private enum Resource {
    SAME_DATABASE,
    /** Another database, or a message broker. */
    OTHER,
    INCONCLUSIVE
  }

  private final DataSource pool;
  private final Supplier<String> readUrl;
  private final Supplier<@Nullable Object> isActive;
  private final Supplier<@Nullable Object> isSynchronized;
  private final Supplier<@Nullable Object> resources;
  private final Supplier<@Nullable Object> synchronizations;
  private volatile @Nullable String url;

  private SpringTransactionCheck(Class<?> state, DataSource pool, Supplier<String> readUrl) {
    this.pool = pool;
    this.readUrl = readUrl;
    isActive = OptionalDependencies.staticGetter(state, "isActualTransactionActive");
    isSynchronized = OptionalDependencies.staticGetter(state, "isSynchronizationActive");
    resources = OptionalDependencies.staticGetter(state, "getResourceMap");
    synchronizations = OptionalDependencies.staticGetter(state, "getSynchronizations");
  }

  /**
   * Returns a check of the calling thread, which does nothing if the application lacks Spring.
   *
   * @param readUrl reads the URL from one of the store's connections
   */
  public static Runnable of(DataSource pool, Supplier<String> readUrl) {
    return OptionalDependencies.find(pool, THREAD_STATE)
        .<Runnable>map(state -> new SpringTransactionCheck(state, pool, readUrl)::requireNone)
        .orElse(() -> {});
  }

  private void requireNone() {
    if (hasTransaction() && !isDeclared()) {
      throw new IllegalStateException(
          "the ordering engine does not join this Spring transaction, so the command would survive"
              + " its rollback: add .joining(SpringTransactions.of(transactionManager)) to"
              + " JdbiStore.of(dataSource), or .allowSeparateCommits(true) if commands should"
              + " commit separately; see docs/integrations/transactions.md#with-spring");
    }
  }

  /**
   * Spring's two flags differ after a transaction's completion, and in a scope without a
   * transaction. Both are off in a transaction whose manager has synchronization disabled.
   */
  private boolean hasTransaction() {
    boolean active = Objects.equals(isActive.get(), true);
    if (active != Objects.equals(isSynchronized.get(), true)
        || !(resources.get() instanceof Map<?, ?> bound)
        || (!active && bound.isEmpty())) {
      return false;
    }
    List<Resource> kinds =
        bound.entrySet().stream().map(each -> classify(each.getKey(), each.getValue())).toList();
    // A transaction that binds nothing is JTA's, or JPA's without a shared connection.
    return kinds.contains(Resource.SAME_DATABASE) || (active && !kinds.contains(Resource.OTHER));
  }

  private Resource classify(Object key, Object holder) {
    if (!(key instanceof DataSource && get(holder, "getConnection") instanceof Connection bound)) {
      return get(holder, "getEntityManager") == null ? Resource.OTHER : Resource.INCONCLUSIVE;
    }
    try {
      if (bound.getAutoCommit()) {
        return Resource.INCONCLUSIVE;
      }
      return key.equals(pool) || url().equals(bound.getMetaData().getURL())
          ? Resource.SAME_DATABASE
          : Resource.OTHER;
    } catch (SQLException broken) {
      return Resource.INCONCLUSIVE;
    }
  }

  private boolean isDeclared() {
    return synchronizations.get() instanceof Collection<?> all
        && all.stream().anyMatch(each -> each.getClass().getName().equals(DECLARATION));
  }

  private String url() {
    String known = url;
    if (known == null) {
      known = readUrl.get();
      url = known;
    }
    return known;
  }
}
