package io.orderingengine.spring;

import io.orderingengine.order.CheckoutItem;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Type;
import java.util.Map;
import org.springframework.core.GenericTypeResolver;
import org.springframework.core.MethodParameter;
import org.springframework.core.Ordered;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpInputMessage;
import org.springframework.http.converter.HttpMessageConverter;
import org.springframework.util.ConcurrentReferenceHashMap;
import org.springframework.util.unit.DataSize;
import org.springframework.web.ErrorResponseException;
import org.springframework.web.bind.annotation.ControllerAdvice;
import org.springframework.web.servlet.mvc.method.annotation.RequestBodyAdviceAdapter;

/**
 * Limits the size of request bodies that contain a {@link CheckoutItem}, with or without a {@code
 * Content-Length}. Spring MVC has no size limit for JSON, and would parse all items before the
 * engine can count them. The application's other request bodies are not affected. Thread-safe.
 */
@ControllerAdvice
@Order(Ordered.HIGHEST_PRECEDENCE)
class CartSizeLimit extends RequestBodyAdviceAdapter {
  private final int maxBytes;

  /** Caches, for each request body type, whether the type contains a {@link CheckoutItem}. */
  private final Map<Type, Boolean> isCart = new ConcurrentReferenceHashMap<>();

  CartSizeLimit(DataSize max) {
    if (max.toBytes() < 1 || max.compareTo(DataSize.ofGigabytes(1)) > 0) {
      throw new IllegalArgumentException(
          "ordering-engine.max-cart-size must be from 1B to 1GB, but was " + max);
    }
    maxBytes = (int) max.toBytes();
  }

  /** Thrown if a cart exceeds the size limit. Results in status 413. */
  static final class TooLargeException extends ErrorResponseException {
    private static final long serialVersionUID = 1;

    TooLargeException(int maxBytes) {
      super(ProblemDetailFactory.TOO_LARGE, ProblemDetailFactory.cartTooLarge(maxBytes), null);
    }
  }

  private record BufferedMessage(HttpHeaders headers, InputStream body)
      implements HttpInputMessage {
    @Override
    public HttpHeaders getHeaders() {
      return headers;
    }

    @Override
    public InputStream getBody() {
      return body;
    }
  }

  @Override
  public boolean supports(
      MethodParameter parameter, Type type, Class<? extends HttpMessageConverter<?>> converter) {
    return isCart(GenericTypeResolver.resolveType(type, parameter.getContainingClass()));
  }

  boolean isCart(Type type) {
    return Boolean.TRUE.equals(
        isCart.computeIfAbsent(
            type,
            key ->
                NestedTypeSearch.anyMatch(
                    ResolvableType.forType(key), CheckoutItem.class::equals)));
  }

  @Override
  public HttpInputMessage beforeBodyRead(
      HttpInputMessage message,
      MethodParameter parameter,
      Type type,
      Class<? extends HttpMessageConverter<?>> converter)
      throws IOException {
    return new BufferedMessage(message.getHeaders(), new ByteArrayInputStream(read(message)));
  }

  byte[] read(HttpInputMessage message) throws IOException {
    byte[] body = message.getBody().readNBytes(maxBytes + 1);
    if (body.length > maxBytes) {
      throw new TooLargeException(maxBytes);
    }
    return body;
  }
}
