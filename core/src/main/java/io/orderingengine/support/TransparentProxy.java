package io.orderingengine.support;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;

/**
 * Marks a dynamic proxy that returns its target's rows unchanged.
 *
 * <p>An application's dynamic proxy forwards a newer query without knowing it, so that query would
 * bypass the proxy's filters. Behind such a proxy, the engine reads orders with the older queries.
 * The library's own proxies must not cause that slower path.
 */
public interface TransparentProxy {
  /** Creates a proxy, which is marked unless its target {@linkplain #mayFilter may filter}. */
  static <T> T of(Class<T> type, T target, InvocationHandler handler) {
    Class<?>[] types =
        mayFilter(target) ? new Class<?>[] {type} : new Class<?>[] {type, TransparentProxy.class};
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), types, handler));
  }

  /** Returns whether an object is an application's dynamic proxy, or a proxy of one. */
  static boolean mayFilter(Object target) {
    return target instanceof Proxy && !(target instanceof TransparentProxy);
  }
}
