package io.orderingengine.internal.coupon;

import io.orderingengine.coupon.Coupon;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.CouponProducts;
import io.orderingengine.coupon.Coupons;
import io.orderingengine.coupon.IssuedCoupon;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.coupon.IssuedCouponStatus;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.exception.InvalidArgumentException;
import io.orderingengine.exception.StoreConflictException;
import io.orderingengine.internal.engine.command.IdempotentCommand;
import io.orderingengine.internal.engine.command.KeyedCommand;
import io.orderingengine.internal.engine.gateway.CommandGateway;
import io.orderingengine.internal.engine.gateway.QueryGateway;
import io.orderingengine.spi.CouponRow;
import io.orderingengine.spi.IssuedCouponRow;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import io.orderingengine.spi.UniqueKey;
import io.orderingengine.support.Require;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

public final class EngineCoupons implements Coupons {
  private final CommandGateway gateway;
  private final QueryGateway reader;
  private final CouponEndDateUpdater endDateUpdater;

  public EngineCoupons(CommandGateway gateway) {
    this.gateway = gateway;
    reader = gateway.reader();
    endDateUpdater = new CouponEndDateUpdater(gateway);
  }

  @Override
  public Outcome<Coupon> create(NewCoupon coupon) {
    return runCreate(coupon, null);
  }

  @Override
  public Outcome<Coupon> create(NewCoupon coupon, String key) {
    return runCreate(coupon, Require.key(key));
  }

  private Outcome<Coupon> runCreate(NewCoupon coupon, @Nullable String key) {
    var command = new CreateCoupon(Require.present("coupon", coupon));
    return gateway.run(KeyedCommand.ofOptionalKey(command, key));
  }

  @Override
  public Outcome<IssuedCoupon> issue(CouponId couponId, UserId userId) {
    return gateway.run(issueCommand(couponId, userId));
  }

  @Override
  public Outcome<IssuedCoupon> issue(CouponId couponId, UserId userId, String key) {
    return gateway.run(issueCommand(couponId, userId), Require.key(key));
  }

  /** Validates the arguments for a bulk job. */
  public static IdempotentCommand<IssuedCoupon> issuing(CouponId couponId, UserId userId) {
    return issueCommand(couponId, userId);
  }

  private static IssueCoupon issueCommand(CouponId couponId, UserId userId) {
    Require.present("couponId", couponId);
    return new IssueCoupon(couponId, Require.present("userId", userId));
  }

  @Override
  public Outcome<Coupon> addQuantity(CouponId id, long coupons) {
    return gateway.run(extendCommand(id, coupons));
  }

  @Override
  public Outcome<Coupon> addQuantity(CouponId id, long coupons, String key) {
    return gateway.run(extendCommand(id, coupons), Require.key(key));
  }

  private static ChangeCouponQuantity extendCommand(CouponId id, long coupons) {
    Require.present("id", id);
    if (coupons == 0) {
      throw new InvalidArgumentException("coupons", coupons, "must not be 0");
    }
    return new ChangeCouponQuantity(id, coupons);
  }

  @Override
  public Outcome<Coupon> stop(CouponId id) {
    return endDateUpdater.change(Require.present("id", id), null);
  }

  @Override
  public Outcome<Coupon> stopIssuing(CouponId id) {
    return gateway.run(new StopIssuing(Require.present("id", id)));
  }

  @Override
  public Optional<CouponProducts> products(CouponId id) {
    Require.present("id", id);
    return gateway
        .reader()
        .read(
            queries ->
                Optional.ofNullable(queries.find(Table.COUPONS, id.value()))
                    .map(coupon -> CouponProductRows.read(coupon, queries)));
  }

  @Override
  public Outcome<Coupon> changeExternalId(CouponId id, @Nullable String externalId) {
    Require.present("id", id);
    return gateway.changeExternalId(new ChangeCouponExternalId(id.value(), externalId));
  }

  @Override
  public Outcome<Coupon> changeEnd(CouponId id, Instant usableUntil) {
    Require.present("id", id);
    return endDateUpdater.change(id, Require.time("usableUntil", usableUntil));
  }

  @Override
  public Outcome<Coupon> rename(CouponId id, String name) {
    Require.present("id", id);
    Require.text("name", name, Require.TEXT);
    return gateway.run(new RenameCoupon(id, name));
  }

  @Override
  public Optional<Coupon> find(CouponId id) {
    Require.present("id", id);
    return gateway
        .reader()
        .find(queries -> queries.find(Table.COUPONS, id.value()), CouponConverter::coupon);
  }

  @Override
  public Optional<IssuedCoupon> findIssued(IssuedCouponId id) {
    Require.present("id", id);
    return gateway
        .reader()
        .find(
            queries ->
                HeldCouponReader.orExpired(queries.find(Table.ISSUED_COUPONS, id.value()), queries),
            this::withTerms);
  }

  @Override
  public Optional<IssuedCoupon> findIssued(CouponId couponId, UserId userId) {
    UniqueKey<IssuedCouponRow> key = issueCommand(couponId, userId).issuedCouponKey();
    return gateway
        .reader()
        .find(queries -> HeldCouponReader.orNull(queries.find(key), queries), this::withTerms);
  }

  @Override
  public List<Coupon> searchByExternalId(String text) {
    return gateway
        .reader()
        .searchByExternalId(Table.COUPONS, text)
        .map(CouponConverter::coupon)
        .toList();
  }

  @Override
  public Optional<Coupon> findByExternalId(String externalId) {
    return reader.findByExternalId(Table.COUPONS, externalId, CouponConverter::coupon);
  }

  @Override
  public Page<Coupon> page(PageRequest request) {
    return gateway
        .reader()
        .page(request, StoreQueries::coupons, QueryGateway::position, CouponConverter::coupon);
  }

  @Override
  public Page<IssuedCoupon> issuedTo(UserId userId, PageRequest request) {
    Require.present("userId", userId);
    return gateway
        .reader()
        .pageOf(
            request,
            HeldCouponReader.of((queries, keyset) -> queries.issuedCoupons(userId.value(), keyset)),
            QueryGateway::position,
            this::allWithTerms);
  }

  /** Expired coupons are stored as ISSUED, and are recognized by their expiry time. */
  @Override
  public Page<IssuedCoupon> issuedTo(
      UserId userId, IssuedCouponStatus status, PageRequest request) {
    Require.present("userId", userId);
    Require.present("status", status);
    Instant now = reader.now();
    IssuedCouponStatus stored =
        status == IssuedCouponStatus.USED ? status : IssuedCouponStatus.ISSUED;
    Instant after = status == IssuedCouponStatus.ISSUED ? now : Instant.EPOCH;
    Instant until = status == IssuedCouponStatus.EXPIRED ? now : Require.LAST;
    return gateway
        .reader()
        .pageOf(
            request,
            HeldCouponReader.of(
                (queries, keyset) ->
                    queries.issuedCoupons(userId.value(), stored, after, until, keyset)),
            QueryGateway::position,
            this::allWithTerms);
  }

  @Override
  public Page<IssuedCoupon> holders(CouponId couponId, PageRequest request) {
    Require.present("couponId", couponId);
    return gateway
        .reader()
        .pageOf(
            request,
            HeldCouponReader.of((queries, keyset) -> queries.holders(couponId.value(), keyset)),
            QueryGateway::position,
            this::allWithTerms);
  }

  private IssuedCoupon withTerms(IssuedCouponRow row) {
    return allWithTerms(List.of(row)).get(0);
  }

  /** Converts issued coupon rows, and reads all their parent coupons in one query. */
  private List<IssuedCoupon> allWithTerms(List<IssuedCouponRow> rows) {
    if (rows.isEmpty()) {
      return List.of();
    }
    RowIds ids = RowIds.of(rows, IssuedCouponRow::couponId);
    Map<Long, CouponRow> coupons =
        reader.read(queries -> queries.find(Table.COUPONS, ids)).stream()
            .collect(Collectors.toMap(CouponRow::id, Function.identity()));
    Instant now = reader.now();
    List<IssuedCoupon> issued = new ArrayList<>();
    for (IssuedCouponRow row : rows) {
      CouponRow coupon = coupons.get(row.couponId());
      if (coupon == null) {
        throw missing(row);
      }
      issued.add(CouponConverter.issuedCoupon(row, coupon, now));
    }
    return issued;
  }

  /**
   * Returns the exception for an issued coupon whose parent coupon was not found. Inside the
   * application's transaction, a missing coupon is treated as a conflict. The coupon may just be
   * invisible there, because H2 takes a separate snapshot of each table on its first read.
   */
  private RuntimeException missing(IssuedCouponRow row) {
    String message =
        "coupon %d is missing, but issued coupon %d refers to it"
            .formatted(row.couponId(), row.id());
    return reader.isJoined()
        ? gateway.abort(new StoreConflictException(message))
        : new IllegalStateException(message);
  }
}
