package io.orderingengine.stripe;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.orderingengine.support.ThrottledLogger;
import jakarta.servlet.DispatcherType;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ReadListener;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletInputStream;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import jakarta.servlet.http.HttpServletResponse;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * The servlet filter that serves the webhook endpoint. If the application has its own endpoint at
 * the same path, the filter handles the event first and then forwards the request. Stripe gets no
 * acknowledgement until the request has reached that endpoint, and so sends a blocked event again.
 * Thread-safe.
 */
record WebhookFilter(Supplier<StripePayments> stripe, BooleanSupplier hasOwnEndpoint)
    implements Filter {
  private static final String FORWARDED = WebhookFilter.class.getName();

  private static final ThrottledLogger BLOCKED =
      new ThrottledLogger(System.getLogger("io.orderingengine.stripe"));

  @Override
  public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
      throws IOException, ServletException {
    if (!(request instanceof HttpServletRequest http) || !http.getMethod().equals("POST")) {
      chain.doFilter(request, response);
      return;
    }
    byte[] body = http.getInputStream().readNBytes(StripeWebhook.MAX_BYTES + 1);
    String signature = http.getHeader("Stripe-Signature");
    int status = stripe.get().handleWebhook(new ByteArrayInputStream(body), signature);
    ((HttpServletResponse) response).setStatus(status);
    if (status == 200 && hasOwnEndpoint.getAsBoolean()) {
      var forwarded = new BufferedRequest(http, body);
      request.setAttribute(FORWARDED, forwarded);
      // A login page or an interceptor can end the request without setting a status.
      ((HttpServletResponse) response).setStatus(HttpServletResponse.SC_SERVICE_UNAVAILABLE);
      chain.doFilter(forwarded, response);
      if (!forwarded.hasReachedEndpoint) {
        BLOCKED.warnOrDebug(
            "an event did not reach your own Stripe webhook endpoint, so Stripe will send it again:"
                + " permit the path in Spring Security, and exempt it from CSRF protection");
      }
    }
  }

  /**
   * Records that a request has passed all filters and interceptors. The status is then 200, unless
   * the endpoint sets another. Does nothing for other requests, or for a forward to another page.
   */
  static void endpointReached(HttpServletRequest request, HttpServletResponse response) {
    if (request.getDispatcherType() == DispatcherType.REQUEST
        && request.getAttribute(FORWARDED) instanceof BufferedRequest forwarded) {
      forwarded.hasReachedEndpoint = true;
      response.setStatus(HttpServletResponse.SC_OK);
    }
  }

  /**
   * Records that the application's endpoint has thrown. The status is then 500, unless an exception
   * handler sets another. Does nothing for other requests.
   */
  static void endpointFailed(HttpServletRequest request, HttpServletResponse response) {
    if (request.getAttribute(FORWARDED) != null) {
      response.setStatus(HttpServletResponse.SC_INTERNAL_SERVER_ERROR);
    }
  }

  /** A request wrapper that serves the already consumed body from a buffer. */
  private static final class BufferedRequest extends HttpServletRequestWrapper {
    private final ByteArrayInputStream body;
    private volatile boolean hasReachedEndpoint;

    BufferedRequest(HttpServletRequest request, byte[] body) {
      super(request);
      this.body = new ByteArrayInputStream(body);
    }

    @Override
    public BufferedReader getReader() {
      return new BufferedReader(new InputStreamReader(body, UTF_8));
    }

    @Override
    public ServletInputStream getInputStream() {
      return new ServletInputStream() {
        @Override
        public int read() {
          return body.read();
        }

        @Override
        public int read(byte[] buffer, int offset, int length) {
          return body.read(buffer, offset, length);
        }

        @Override
        public boolean isFinished() {
          return body.available() == 0;
        }

        @Override
        public boolean isReady() {
          return true;
        }

        @Override
        public void setReadListener(ReadListener listener) {
          throw new IllegalStateException("the webhook's body supports only blocking reads");
        }
      };
    }
  }
}
