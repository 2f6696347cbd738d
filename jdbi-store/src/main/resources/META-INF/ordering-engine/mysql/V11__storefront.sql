-- The links between replaced orders and their successors, the products of coupons, and the lines of refunds. It only adds, so processes of version 10 keep running.

CREATE TABLE IF NOT EXISTS ${prefix}order_replacement (
  id BIGINT NOT NULL,
  replaced_order_id BIGINT NOT NULL,
  order_id BIGINT NOT NULL,
  replacements BIGINT NOT NULL,
  created_at DATETIME(6) NOT NULL,
  CONSTRAINT ${prefix}order_replacement_pk PRIMARY KEY (id),
  CONSTRAINT ${prefix}order_replacement_replaced_key UNIQUE (replaced_order_id),
  INDEX ${prefix}order_replacement_order_id (order_id, id),
  CONSTRAINT ${prefix}order_replacement_order_id_fk FOREIGN KEY (order_id) REFERENCES ${prefix}order (id)
) ENGINE = InnoDB, CHARACTER SET = utf8mb4, COLLATE = utf8mb4_0900_bin;

CREATE TABLE IF NOT EXISTS ${prefix}coupon_product (
  id BIGINT NOT NULL,
  coupon_id BIGINT NOT NULL,
  product_id BIGINT NOT NULL,
  is_excluded BOOLEAN NOT NULL,
  created_at DATETIME(6) NOT NULL,
  CONSTRAINT ${prefix}coupon_product_pk PRIMARY KEY (id),
  CONSTRAINT ${prefix}coupon_product_key UNIQUE (coupon_id, product_id),
  CONSTRAINT ${prefix}coupon_product_coupon_id_fk FOREIGN KEY (coupon_id) REFERENCES ${prefix}coupon (id)
) ENGINE = InnoDB, CHARACTER SET = utf8mb4, COLLATE = utf8mb4_0900_bin;

CREATE TABLE IF NOT EXISTS ${prefix}refund_item (
  id BIGINT NOT NULL,
  order_id BIGINT NOT NULL,
  refund_id BIGINT NOT NULL,
  order_item_id BIGINT NOT NULL,
  quantity BIGINT NOT NULL,
  price BIGINT NOT NULL,
  discount_share BIGINT NOT NULL,
  charge BIGINT NOT NULL,
  withheld BIGINT NOT NULL,
  created_at DATETIME(6) NOT NULL,
  CONSTRAINT ${prefix}refund_item_pk PRIMARY KEY (id),
  INDEX ${prefix}refund_item_order_id (order_id, id),
  CONSTRAINT ${prefix}refund_item_order_id_fk FOREIGN KEY (order_id) REFERENCES ${prefix}order (id)
) ENGINE = InnoDB, CHARACTER SET = utf8mb4, COLLATE = utf8mb4_0900_bin;

INSERT IGNORE INTO ${prefix}schema_version (version, installed_at) VALUES (-11, UTC_TIMESTAMP(6));
