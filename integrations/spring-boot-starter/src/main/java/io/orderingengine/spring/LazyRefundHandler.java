package io.orderingengine.spring;

import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.RefundHandler;
import io.orderingengine.payment.RefundRequest;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

/**
 * Delegates to the {@link RefundHandler} bean, which is looked up lazily because it may depend on
 * the engine. The engine can therefore track refunds before the bean exists. Thread-safe.
 */
record LazyRefundHandler(ObjectProvider<RefundHandler> bean) implements RefundHandler {
  /**
   * Returns whether there is exactly one {@link RefundHandler} bean, or a primary bean among
   * several. Does not instantiate any bean.
   */
  static boolean hasUniqueBean(ConfigurableListableBeanFactory beans) {
    String[] names = beans.getBeanNamesForType(RefundHandler.class, true, false);
    return names.length == 1
        || Arrays.stream(names)
            .filter(beans::containsBeanDefinition)
            .anyMatch(name -> beans.getMergedBeanDefinition(name).isPrimary());
  }

  @Override
  public String refund(RefundRequest request) throws Exception {
    return bean.getObject().refund(request);
  }

  @Override
  public Optional<List<PaymentEvent>> events(String paymentId) throws Exception {
    return bean.getObject().events(paymentId);
  }

  @Override
  public Duration keyLifetime() {
    return bean.getObject().keyLifetime();
  }

  @Override
  public Duration lease() {
    return bean.getObject().lease();
  }
}
