package io.orderingengine.spring;

import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.core.ParameterizedTypeReference;
import org.springframework.core.ResolvableType;
import org.springframework.http.HttpInputMessage;
import org.springframework.http.HttpOutputMessage;
import org.springframework.http.MediaType;
import org.springframework.http.converter.GenericHttpMessageConverter;
import org.springframework.http.converter.HttpMessageConverter;
import org.springframework.http.converter.HttpMessageNotReadableException;
import org.springframework.web.servlet.HandlerInterceptor;
import org.springframework.web.servlet.config.annotation.InterceptorRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;
import org.springframework.web.servlet.function.HandlerFunction;
import org.springframework.web.servlet.function.RouterFunctions;
import org.springframework.web.servlet.function.ServerRequest;

/**
 * Applies the {@link CartSizeLimit} to {@code RouterFunction} endpoints. Spring runs no request
 * body advice for these endpoints, and the body's type is unknown until the handler reads the body.
 * This interceptor therefore gives each request an extra message converter, which handles only
 * carts. Thread-safe.
 */
final class RouterCartSizeLimit implements WebMvcConfigurer, HandlerInterceptor {
  private final CartSizeLimit limit;

  RouterCartSizeLimit(CartSizeLimit limit) {
    this.limit = limit;
  }

  @Override
  public void addInterceptors(InterceptorRegistry registry) {
    registry.addInterceptor(this);
  }

  @Override
  public boolean preHandle(
      HttpServletRequest request, HttpServletResponse response, Object handler) {
    if (handler instanceof HandlerFunction
        && request.getAttribute(RouterFunctions.REQUEST_ATTRIBUTE) instanceof ServerRequest plain) {
      List<HttpMessageConverter<?>> converters = new ArrayList<>(plain.messageConverters());
      converters.add(0, new CartReader(plain));
      request.setAttribute(
          RouterFunctions.REQUEST_ATTRIBUTE,
          ServerRequest.create(plain.servletRequest(), converters));
    }
    return true;
  }

  /** Buffers a cart up to the limit, and passes it to the application's converters. */
  private final class CartReader implements GenericHttpMessageConverter<Object> {
    private final ServerRequest plain;

    CartReader(ServerRequest plain) {
      this.plain = plain;
    }

    @Override
    public boolean canRead(Type type, @Nullable Class<?> context, @Nullable MediaType media) {
      Class<?> raw = ResolvableType.forType(type).toClass();
      return limit.isCart(type)
          && plain.messageConverters().stream().anyMatch(other -> other.canRead(raw, media));
    }

    @Override
    public boolean canRead(Class<?> type, @Nullable MediaType media) {
      return canRead(type, null, media);
    }

    @Override
    public Object read(Type type, @Nullable Class<?> context, HttpInputMessage message)
        throws IOException {
      ServerRequest buffered = ServerRequest.from(plain).body(limit.read(message)).build();
      try {
        return buffered.body(ParameterizedTypeReference.forType(type));
      } catch (ServletException e) {
        throw new HttpMessageNotReadableException("no message converter reads " + type, e, message);
      }
    }

    @Override
    public Object read(Class<?> type, HttpInputMessage message) throws IOException {
      return read(type, null, message);
    }

    @Override
    public List<MediaType> getSupportedMediaTypes() {
      return List.of();
    }

    @Override
    public boolean canWrite(@Nullable Type type, Class<?> raw, @Nullable MediaType media) {
      return false;
    }

    @Override
    public boolean canWrite(Class<?> type, @Nullable MediaType media) {
      return false;
    }

    @Override
    public void write(
        Object body, @Nullable Type type, @Nullable MediaType media, HttpOutputMessage message) {
      throw new UnsupportedOperationException();
    }

    @Override
    public void write(Object body, @Nullable MediaType media, HttpOutputMessage message) {
      throw new UnsupportedOperationException();
    }
  }
}
