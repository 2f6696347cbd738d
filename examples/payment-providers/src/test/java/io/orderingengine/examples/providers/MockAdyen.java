package io.orderingengine.examples.providers;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonObject;
import com.sun.net.httpserver.Headers;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** A mock of Adyen with one payment, the modification API, and a queue of signed webhooks. */
final class MockAdyen extends MockProvider {
  static final String KEY = "0123456789ABCDEF".repeat(4);
  static final String PAYMENT = "PAYMENT000000001";

  String key = KEY;
  String account = "ShopECOM";
  String currency = "EUR";
  String reference;
  boolean isLive;
  boolean isCaptured = true;
  boolean refusesRefunds;

  /** The amount that the shop has received or can still capture, in Adyen's minor units. */
  volatile long held;

  private final List<String> webhooks = new ArrayList<>();
  private int modifications;

  /** Adds {@code change} to the shop's funds ({@code held}), and queues a webhook for the event. */
  synchronized void book(String code, String id, String original, long amount, long change) {
    held += change;
    webhooks.add(webhook(code, true, id, original, amount, ""));
  }

  void authorise(long amount) {
    book("AUTHORISATION", PAYMENT, "", amount, amount);
  }

  synchronized void recapture(long amount) {
    held += amount;
    webhooks.add(webhook("CAPTURE", true, "C1", PAYMENT, amount, "Transaction Auto-recaptured"));
  }

  synchronized List<String> takeWebhooks() {
    List<String> taken = new ArrayList<>(webhooks);
    webhooks.clear();
    return taken;
  }

  String webhook(
      String code, boolean success, String id, String original, long amount, String reason) {
    String signed =
        String.join(
            ":", id, original, account, reference, "" + amount, currency, code, "" + success);
    Map<String, Object> item = new HashMap<>();
    item.put("additionalData", Map.of("hmacSignature", sign(signed)));
    item.put("amount", Map.of("currency", currency, "value", amount));
    item.put("eventCode", code);
    item.put("eventDate", "2025-01-01T13:00:00+01:00");
    item.put("merchantAccountCode", account);
    item.put("merchantReference", reference);
    item.put("originalReference", original.isEmpty() ? null : original);
    item.put("pspReference", id);
    item.put("reason", reason);
    item.put("success", "" + success);
    var items = List.of(Map.of("NotificationRequestItem", item));
    return GSON.toJson(Map.of("live", "" + isLive, "notificationItems", items));
  }

  private String sign(String text) {
    try {
      Mac mac = Mac.getInstance("HmacSHA256");
      mac.init(new SecretKeySpec(HexFormat.of().parseHex(key), "HmacSHA256"));
      return Base64.getEncoder().encodeToString(mac.doFinal(text.getBytes(UTF_8)));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Accepts a refund or reversal request, and queues a webhook with its outcome. */
  @Override
  synchronized Response respond(List<String> path, Headers headers, JsonObject body) {
    if (!"api-key".equals(headers.getFirst("x-api-key"))
        || !path.subList(0, 2).equals(List.of("payments", PAYMENT))
        || !account.equals(body.get("merchantAccount").getAsString())
        || body.get("reference").getAsString().length() > 80) {
      return Response.of(422, Map.of("status", 422, "errorCode", "167"));
    }
    boolean isReversal = path.get(2).equals("reversals");
    long amount = isReversal ? held : body.getAsJsonObject("amount").get("value").getAsLong();
    boolean success = !refusesRefunds && amount <= held && (isReversal || isCaptured);
    held -= success ? amount : 0;
    modifications++;
    String id = "REFUND" + modifications;
    String ofPayment = reference;
    reference = body.get("reference").getAsString();
    String code = isReversal ? "CANCEL_OR_REFUND" : "REFUND";
    webhooks.add(webhook(code, success, id, PAYMENT, amount, ""));
    reference = ofPayment;
    return Response.of(201, Map.of("pspReference", id, "status", "received"));
  }
}
