package io.orderingengine.examples.shop;

import jakarta.servlet.Filter;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.lang.reflect.Proxy;
import org.springframework.context.ApplicationContext;

/** Fills a running shop with requests that have passed its entrance. */
public final class Crowd {
  private Crowd() {}

  /** Runs the visits inside as many nested requests as the entrance admits. */
  public static void fill(ApplicationContext shop, Runnable visits) {
    int limit = shop.getEnvironment().getRequiredProperty("entrance.limit", int.class);
    try {
      enter(shop.getBean("entrance", Filter.class), limit, visits);
    } catch (IOException | ServletException e) {
      throw new AssertionError(e);
    }
  }

  private static void enter(Filter entrance, int requests, Runnable visits)
      throws IOException, ServletException {
    if (requests == 0) {
      visits.run();
    } else {
      entrance.doFilter(
          blank(HttpServletRequest.class),
          blank(HttpServletResponse.class),
          (request, response) -> enter(entrance, requests - 1, visits));
    }
  }

  private static <T> T blank(Class<T> type) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (proxy, method, arguments) -> method.getReturnType() == String.class ? "" : null));
  }
}
