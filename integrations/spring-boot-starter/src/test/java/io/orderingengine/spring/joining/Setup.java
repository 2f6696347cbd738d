package io.orderingengine.spring.joining;

import java.util.ArrayList;
import java.util.List;

/** An application's transaction manager, the proxies around its pool, and the pool's mode. */
record Setup(Manager manager, Proxies proxies, boolean autoCommit) {
  enum Manager {
    JDBC,
    JPA,
    /** Hibernate releases the connection after each transaction, as with read replicas. */
    JPA_RELEASING,
    JTA
  }

  enum Proxies {
    NONE,
    LAZY,
    AWARE,
    BOTH
  }

  static List<Setup> all() {
    var setups = new ArrayList<Setup>();
    for (Manager manager : Manager.values()) {
      for (Proxies proxies : Proxies.values()) {
        setups.add(new Setup(manager, proxies, false));
        setups.add(new Setup(manager, proxies, true));
      }
    }
    return setups;
  }

  boolean isLazy() {
    return proxies == Proxies.LAZY || proxies == Proxies.BOTH;
  }

  boolean isTransactionAware() {
    return proxies == Proxies.AWARE || proxies == Proxies.BOTH;
  }

  @Override
  public String toString() {
    return manager + " " + proxies + " autoCommit=" + autoCommit;
  }
}
