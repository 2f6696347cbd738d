-- The tables of the shop model, with the additions of the ordering engine.
-- ordering_ stands for the table prefix. With Flyway, set it in placeholders.prefix.
-- MariaDB commits each DDL statement immediately, so each one can be run again. Times are in UTC.
-- The collation compares bytes and does not ignore trailing spaces.
-- issued_coupon has its own index for the foreign key to coupon. MariaDB would otherwise create one on coupon_id alone and
-- use it to look up the coupons of one user, which is slow if thousands of users have the same coupon.

CREATE TABLE IF NOT EXISTS ordering_user (
  id BIGINT NOT NULL,
  name VARCHAR(255) NOT NULL,
  email VARCHAR(255),
  external_id VARCHAR(255),
  created_at DATETIME(6) NOT NULL,
  modified_at DATETIME(6) NOT NULL,
  CONSTRAINT ordering_user_pk PRIMARY KEY (id),
  CONSTRAINT ordering_user_external_id_key UNIQUE (external_id)
) ENGINE = InnoDB, CHARACTER SET = utf8mb4, COLLATE = utf8mb4_nopad_bin;

CREATE TABLE IF NOT EXISTS ordering_balance (
  id BIGINT NOT NULL,
  user_id BIGINT NOT NULL,
  balance BIGINT NOT NULL,
  created_at DATETIME(6) NOT NULL,
  modified_at DATETIME(6) NOT NULL,
  CONSTRAINT ordering_balance_pk PRIMARY KEY (id),
  CONSTRAINT ordering_balance_user_id_key UNIQUE (user_id),
  CONSTRAINT ordering_balance_user_id_fk FOREIGN KEY (user_id) REFERENCES ordering_user (id),
  CONSTRAINT ordering_balance_balance_check CHECK (balance >= 0)
) ENGINE = InnoDB, CHARACTER SET = utf8mb4, COLLATE = utf8mb4_nopad_bin;

CREATE TABLE IF NOT EXISTS ordering_coupon (
  id BIGINT NOT NULL,
  discount_price BIGINT NOT NULL,
  quantity BIGINT NOT NULL,
  opening_quantity BIGINT NOT NULL,
  validity_micros BIGINT NOT NULL,
  issue_from DATETIME(6),
  issue_until DATETIME(6),
  external_id VARCHAR(255),
  created_at DATETIME(6) NOT NULL,
  modified_at DATETIME(6) NOT NULL,
  CONSTRAINT ordering_coupon_pk PRIMARY KEY (id),
  CONSTRAINT ordering_coupon_external_id_key UNIQUE (external_id),
  INDEX ordering_coupon_created_at (created_at, id),
  CONSTRAINT ordering_coupon_discount_price_check CHECK (discount_price >= 0),
  CONSTRAINT ordering_coupon_quantity_check CHECK (quantity >= 0 AND quantity <= opening_quantity)
) ENGINE = InnoDB, CHARACTER SET = utf8mb4, COLLATE = utf8mb4_nopad_bin;

CREATE TABLE IF NOT EXISTS ordering_issued_coupon (
  id BIGINT NOT NULL,
  user_id BIGINT NOT NULL,
  coupon_id BIGINT NOT NULL,
  status VARCHAR(20) NOT NULL,
  used_at DATETIME(6),
  expired_at DATETIME(6) NOT NULL,
  created_at DATETIME(6) NOT NULL,
  CONSTRAINT ordering_issued_coupon_pk PRIMARY KEY (id),
  CONSTRAINT ordering_issued_coupon_user_id_coupon_id_key UNIQUE (user_id, coupon_id),
  INDEX ordering_issued_coupon_created_at (user_id, created_at, id),
  INDEX ordering_issued_coupon_coupon_id (coupon_id, user_id),
  CONSTRAINT ordering_issued_coupon_user_id_fk FOREIGN KEY (user_id) REFERENCES ordering_user (id),
  CONSTRAINT ordering_issued_coupon_coupon_id_fk FOREIGN KEY (coupon_id) REFERENCES ordering_coupon (id),
  CONSTRAINT ordering_issued_coupon_status_check CHECK (status IN ('ISSUED', 'USED'))
) ENGINE = InnoDB, CHARACTER SET = utf8mb4, COLLATE = utf8mb4_nopad_bin;

CREATE TABLE IF NOT EXISTS ordering_balance_history (
  id BIGINT NOT NULL,
  balance_id BIGINT NOT NULL,
  issued_coupon_id BIGINT,
  amount BIGINT NOT NULL,
  transaction_type VARCHAR(20) NOT NULL,
  created_at DATETIME(6) NOT NULL,
  CONSTRAINT ordering_balance_history_pk PRIMARY KEY (id),
  INDEX ordering_balance_history_created_at (balance_id, created_at, id),
  CONSTRAINT ordering_balance_history_balance_id_fk FOREIGN KEY (balance_id) REFERENCES ordering_balance (id),
  CONSTRAINT ordering_balance_history_issued_coupon_id_fk FOREIGN KEY (issued_coupon_id) REFERENCES ordering_issued_coupon (id),
  CONSTRAINT ordering_balance_history_transaction_type_check CHECK (transaction_type IN ('TOP_UP', 'USE', 'REFUND', 'WITHDRAWAL'))
) ENGINE = InnoDB, CHARACTER SET = utf8mb4, COLLATE = utf8mb4_nopad_bin;

CREATE TABLE IF NOT EXISTS ordering_product (
  id BIGINT NOT NULL,
  brand VARCHAR(255) NOT NULL,
  name VARCHAR(255) NOT NULL,
  external_id VARCHAR(255),
  created_at DATETIME(6) NOT NULL,
  modified_at DATETIME(6) NOT NULL,
  CONSTRAINT ordering_product_pk PRIMARY KEY (id),
  CONSTRAINT ordering_product_external_id_key UNIQUE (external_id),
  INDEX ordering_product_created_at (created_at, id)
) ENGINE = InnoDB, CHARACTER SET = utf8mb4, COLLATE = utf8mb4_nopad_bin;

CREATE TABLE IF NOT EXISTS ordering_product_details (
  id BIGINT NOT NULL,
  product_id BIGINT NOT NULL,
  option_value VARCHAR(255) NOT NULL,
  price BIGINT NOT NULL,
  stock BIGINT NOT NULL,
  on_sale BOOLEAN NOT NULL,
  external_id VARCHAR(255),
  created_at DATETIME(6) NOT NULL,
  modified_at DATETIME(6) NOT NULL,
  CONSTRAINT ordering_product_details_pk PRIMARY KEY (id),
  CONSTRAINT ordering_product_details_external_id_key UNIQUE (external_id),
  INDEX ordering_product_details_product_id (product_id, id),
  CONSTRAINT ordering_product_details_product_id_fk FOREIGN KEY (product_id) REFERENCES ordering_product (id),
  CONSTRAINT ordering_product_details_price_check CHECK (price >= 0),
  CONSTRAINT ordering_product_details_stock_check CHECK (stock >= 0)
) ENGINE = InnoDB, CHARACTER SET = utf8mb4, COLLATE = utf8mb4_nopad_bin;

CREATE TABLE IF NOT EXISTS ordering_order (
  id BIGINT NOT NULL,
  user_id BIGINT NOT NULL,
  issued_coupon_id BIGINT,
  order_date DATETIME(6) NOT NULL,
  status VARCHAR(20) NOT NULL,
  total_amount BIGINT NOT NULL,
  discount_amount BIGINT NOT NULL,
  payment_amount BIGINT NOT NULL,
  external_id VARCHAR(255),
  expires_at DATETIME(6),
  version BIGINT NOT NULL,
  created_at DATETIME(6) NOT NULL,
  modified_at DATETIME(6) NOT NULL,
  CONSTRAINT ordering_order_pk PRIMARY KEY (id),
  CONSTRAINT ordering_order_external_id_key UNIQUE (external_id),
  INDEX ordering_order_created_at (user_id, created_at, id),
  INDEX ordering_order_status (status, created_at, id),
  INDEX ordering_order_expires_at (status, expires_at, id),
  CONSTRAINT ordering_order_user_id_fk FOREIGN KEY (user_id) REFERENCES ordering_user (id),
  CONSTRAINT ordering_order_issued_coupon_id_fk FOREIGN KEY (issued_coupon_id) REFERENCES ordering_issued_coupon (id),
  CONSTRAINT ordering_order_status_check CHECK (status IN ('PLACED', 'PAID', 'CANCELLED')),
  CONSTRAINT ordering_order_amount_check CHECK (discount_amount >= 0 AND payment_amount >= 0 AND total_amount = discount_amount + payment_amount)
) ENGINE = InnoDB, CHARACTER SET = utf8mb4, COLLATE = utf8mb4_nopad_bin;

CREATE TABLE IF NOT EXISTS ordering_order_item (
  id BIGINT NOT NULL,
  order_id BIGINT NOT NULL,
  product_detail_id BIGINT NOT NULL,
  unit_price BIGINT NOT NULL,
  quantity BIGINT NOT NULL,
  discount_share BIGINT NOT NULL,
  refunded BIGINT DEFAULT 0 NOT NULL,
  restocked BIGINT DEFAULT 0 NOT NULL,
  created_at DATETIME(6) NOT NULL,
  modified_at DATETIME(6) NOT NULL,
  CONSTRAINT ordering_order_item_pk PRIMARY KEY (id),
  INDEX ordering_order_item_order_id (order_id, id),
  CONSTRAINT ordering_order_item_order_id_fk FOREIGN KEY (order_id) REFERENCES ordering_order (id),
  CONSTRAINT ordering_order_item_product_detail_id_fk FOREIGN KEY (product_detail_id) REFERENCES ordering_product_details (id),
  CONSTRAINT ordering_order_item_amount_check CHECK (unit_price >= 0 AND quantity > 0 AND discount_share >= 0),
  CONSTRAINT ordering_order_item_refunded_check CHECK (restocked >= 0 AND refunded >= 0 AND quantity >= refunded)
) ENGINE = InnoDB, CHARACTER SET = utf8mb4, COLLATE = utf8mb4_nopad_bin;

CREATE TABLE IF NOT EXISTS ordering_payment (
  id BIGINT NOT NULL,
  order_id BIGINT NOT NULL,
  status VARCHAR(20) NOT NULL,
  amount BIGINT NOT NULL,
  paid_at DATETIME(6),
  reference VARCHAR(255),
  created_at DATETIME(6) NOT NULL,
  modified_at DATETIME(6) NOT NULL,
  CONSTRAINT ordering_payment_pk PRIMARY KEY (id),
  CONSTRAINT ordering_payment_order_id_key UNIQUE (order_id),
  CONSTRAINT ordering_payment_order_id_fk FOREIGN KEY (order_id) REFERENCES ordering_order (id),
  CONSTRAINT ordering_payment_status_check CHECK (status IN ('PENDING', 'PAID', 'CANCELLED', 'PARTLY_REFUNDED', 'REFUNDED')),
  CONSTRAINT ordering_payment_amount_check CHECK (amount >= 0)
) ENGINE = InnoDB, CHARACTER SET = utf8mb4, COLLATE = utf8mb4_nopad_bin;

CREATE TABLE IF NOT EXISTS ordering_refund (
  id BIGINT NOT NULL,
  order_id BIGINT NOT NULL,
  amount BIGINT NOT NULL,
  created_at DATETIME(6) NOT NULL,
  CONSTRAINT ordering_refund_pk PRIMARY KEY (id),
  CONSTRAINT ordering_refund_order_id_fk FOREIGN KEY (order_id) REFERENCES ordering_order (id),
  CONSTRAINT ordering_refund_amount_check CHECK (amount >= 0)
) ENGINE = InnoDB, CHARACTER SET = utf8mb4, COLLATE = utf8mb4_nopad_bin;

CREATE TABLE IF NOT EXISTS ordering_event (
  id BIGINT NOT NULL,
  bucket BIGINT NOT NULL,
  type VARCHAR(40) NOT NULL,
  subject_id BIGINT NOT NULL,
  user_id BIGINT NOT NULL,
  amount BIGINT NOT NULL,
  version BIGINT NOT NULL,
  created_at DATETIME(6) NOT NULL,
  CONSTRAINT ordering_event_pk PRIMARY KEY (id),
  INDEX ordering_event_bucket_subject_id (bucket, subject_id, version, id)
) ENGINE = InnoDB, CHARACTER SET = utf8mb4, COLLATE = utf8mb4_nopad_bin;

CREATE TABLE IF NOT EXISTS ordering_event_bucket (
  id BIGINT NOT NULL,
  bucket BIGINT NOT NULL,
  version BIGINT NOT NULL,
  leased_until DATETIME(6) NOT NULL,
  created_at DATETIME(6) NOT NULL,
  CONSTRAINT ordering_event_bucket_pk PRIMARY KEY (id),
  CONSTRAINT ordering_event_bucket_bucket_key UNIQUE (bucket)
) ENGINE = InnoDB, CHARACTER SET = utf8mb4, COLLATE = utf8mb4_nopad_bin;

CREATE TABLE IF NOT EXISTS ordering_event_delay (
  id BIGINT NOT NULL,
  subject_id BIGINT NOT NULL,
  event_id BIGINT NOT NULL,
  failures BIGINT NOT NULL,
  reason VARCHAR(255),
  retry_at DATETIME(6),
  created_at DATETIME(6) NOT NULL,
  CONSTRAINT ordering_event_delay_pk PRIMARY KEY (id),
  CONSTRAINT ordering_event_delay_subject_id_key UNIQUE (subject_id),
  INDEX ordering_event_delay_retry_at (retry_at, id),
  INDEX ordering_event_delay_created_at (created_at, id)
) ENGINE = InnoDB, CHARACTER SET = utf8mb4, COLLATE = utf8mb4_nopad_bin;

CREATE TABLE IF NOT EXISTS ordering_stock_adjustment (
  id BIGINT NOT NULL,
  product_detail_id BIGINT NOT NULL,
  units BIGINT NOT NULL,
  created_at DATETIME(6) NOT NULL,
  CONSTRAINT ordering_stock_adjustment_pk PRIMARY KEY (id),
  CONSTRAINT ordering_stock_adjustment_product_detail_id_fk FOREIGN KEY (product_detail_id) REFERENCES ordering_product_details (id)
) ENGINE = InnoDB, CHARACTER SET = utf8mb4, COLLATE = utf8mb4_nopad_bin;

-- Units sold per product in one hour. An hour can have several rows, which add up.

CREATE TABLE IF NOT EXISTS ordering_sales (
  id BIGINT NOT NULL,
  units VARCHAR(255) NOT NULL,
  created_at DATETIME(6) NOT NULL,
  CONSTRAINT ordering_sales_pk PRIMARY KEY (id),
  INDEX ordering_sales_created_at (created_at)
) ENGINE = InnoDB, CHARACTER SET = utf8mb4, COLLATE = utf8mb4_nopad_bin;

-- content is the SHA-256 hash of the command, in Base64.

CREATE TABLE IF NOT EXISTS ordering_command_key (
  scope BIGINT NOT NULL,
  command VARCHAR(20) NOT NULL,
  idempotency_key VARCHAR(255) NOT NULL,
  content VARCHAR(43) NOT NULL,
  result_id BIGINT NOT NULL,
  created_at DATETIME(6) NOT NULL,
  CONSTRAINT ordering_command_key_pk PRIMARY KEY (scope, command, idempotency_key),
  INDEX ordering_command_key_created_at (created_at)
) ENGINE = InnoDB, CHARACTER SET = utf8mb4, COLLATE = utf8mb4_nopad_bin;

-- One row for each concurrent transaction of an engine. It shows whether a commit took effect if the response was lost.

CREATE TABLE IF NOT EXISTS ordering_commit_marker (
  id BIGINT NOT NULL,
  transaction_number BIGINT NOT NULL,
  used_at DATETIME(6) NOT NULL,
  CONSTRAINT ordering_commit_marker_pk PRIMARY KEY (id)
) ENGINE = InnoDB, CHARACTER SET = utf8mb4, COLLATE = utf8mb4_nopad_bin;

-- Each row reserves 10,000 ids, for all tables. Transactions do not wait for each other here.

CREATE TABLE IF NOT EXISTS ordering_id_block (
  id BIGINT NOT NULL AUTO_INCREMENT,
  CONSTRAINT ordering_id_block_pk PRIMARY KEY (id)
) ENGINE = InnoDB, CHARACTER SET = utf8mb4, COLLATE = utf8mb4_nopad_bin;

CREATE TABLE IF NOT EXISTS ordering_schema_version (
  version INTEGER NOT NULL,
  installed_at DATETIME(6) NOT NULL,
  CONSTRAINT ordering_schema_version_pk PRIMARY KEY (version)
) ENGINE = InnoDB, CHARACTER SET = utf8mb4, COLLATE = utf8mb4_nopad_bin;

INSERT IGNORE INTO ordering_schema_version (version, installed_at) VALUES (1, UTC_TIMESTAMP(6));
INSERT INTO ordering_user VALUES (1, '김민준 😀 \\ O''Neil; -- 5%', 'kim@example.com', 'kim', '2026-03-01 09:00:00.123456', '2026-03-01 09:00:00.123456');
INSERT INTO ordering_balance VALUES (1, 1, 96152, '2026-03-01 09:00:00.123456', '2026-03-01 09:00:00.123456');
INSERT INTO ordering_coupon VALUES (18, 333, 9, 10, 31536000000000, null, null, 'spring', '2026-03-01 09:00:00.123456', '2026-03-01 09:00:00.123456');
INSERT INTO ordering_issued_coupon VALUES (20, 1, 18, 'USED', '2026-03-01 09:00:00.123456', '2027-03-01 09:00:00.123456', '2026-03-01 09:00:00.123456');
INSERT INTO ordering_balance_history VALUES (2, 1, null, 0, 'TOP_UP', '2026-03-01 09:00:00.123456');
INSERT INTO ordering_balance_history VALUES (4, 1, null, 100000, 'TOP_UP', '2026-03-01 09:00:00.123456');
INSERT INTO ordering_balance_history VALUES (6, 1, null, -1000, 'WITHDRAWAL', '2026-03-01 09:00:00.123456');
INSERT INTO ordering_balance_history VALUES (26, 1, 20, -3767, 'USE', '2026-03-01 09:00:00.123456');
INSERT INTO ordering_balance_history VALUES (29, 1, null, 919, 'REFUND', '2026-03-01 09:00:00.123456');
INSERT INTO ordering_balance_history VALUES (43, 1, null, -2000, 'USE', '2026-03-01 09:00:00.123456');
INSERT INTO ordering_balance_history VALUES (46, 1, null, 2000, 'REFUND', '2026-03-01 09:00:00.123456');
INSERT INTO ordering_product VALUES (8, 'Acme', '사과', 'apple', '2026-03-01 09:00:00.123456', '2026-03-01 09:00:00.123456');
INSERT INTO ordering_product_details VALUES (10, 8, 'red', 1000, 96, true, 'red', '2026-03-01 09:00:00.123456', '2026-03-01 09:00:00.123456');
INSERT INTO ordering_product_details VALUES (13, 8, 'green', 1100, 42, true, null, '2026-03-01 09:00:00.123456', '2026-03-01 09:00:00.123456');
INSERT INTO ordering_order VALUES (22, 1, 20, '2026-03-01 09:00:00.123456', 'PAID', 4100, 333, 3767, null, null, 2, '2026-03-01 09:00:00.123456', '2026-03-01 09:00:00.123456');
INSERT INTO ordering_order VALUES (33, 1, null, '2026-03-01 09:00:00.123456', 'PAID', 2200, 0, 2200, null, '2026-03-01 09:30:00.123456', 2, '2026-03-01 09:00:00.123456', '2026-03-01 09:00:00.123456');
INSERT INTO ordering_order VALUES (40, 1, null, '2026-03-01 09:00:00.123456', 'CANCELLED', 2000, 0, 2000, null, null, 2, '2026-03-01 09:00:00.123456', '2026-03-01 09:00:00.123456');
INSERT INTO ordering_order VALUES (49, 1, null, '2026-03-01 09:00:00.123456', 'PLACED', 2000, 0, 2000, 'waiting', '2026-03-01 09:30:00.123456', 1, '2026-03-01 09:00:00.123456', '2026-03-01 09:00:00.123456');
INSERT INTO ordering_order_item VALUES (23, 22, 10, 1000, 3, 244, 1, 1, '2026-03-01 09:00:00.123456', '2026-03-01 09:00:00.123456');
INSERT INTO ordering_order_item VALUES (24, 22, 13, 1100, 1, 89, 0, 0, '2026-03-01 09:00:00.123456', '2026-03-01 09:00:00.123456');
INSERT INTO ordering_order_item VALUES (34, 33, 13, 1100, 2, 0, 0, 0, '2026-03-01 09:00:00.123456', '2026-03-01 09:00:00.123456');
INSERT INTO ordering_order_item VALUES (41, 40, 10, 1000, 2, 0, 0, 0, '2026-03-01 09:00:00.123456', '2026-03-01 09:00:00.123456');
INSERT INTO ordering_order_item VALUES (50, 49, 10, 1000, 2, 0, 0, 0, '2026-03-01 09:00:00.123456', '2026-03-01 09:00:00.123456');
INSERT INTO ordering_payment VALUES (25, 22, 'PARTLY_REFUNDED', 3767, '2026-03-01 09:00:00.123456', null, '2026-03-01 09:00:00.123456', '2026-03-01 09:00:00.123456');
INSERT INTO ordering_payment VALUES (35, 33, 'PAID', 2200, '2026-03-01 09:00:00.123456', 'card-7', '2026-03-01 09:00:00.123456', '2026-03-01 09:00:00.123456');
INSERT INTO ordering_payment VALUES (42, 40, 'REFUNDED', 2000, '2026-03-01 09:00:00.123456', null, '2026-03-01 09:00:00.123456', '2026-03-01 09:00:00.123456');
INSERT INTO ordering_payment VALUES (51, 49, 'PENDING', 2000, null, null, '2026-03-01 09:00:00.123456', '2026-03-01 09:00:00.123456');
INSERT INTO ordering_refund VALUES (30, 22, 919, '2026-03-01 09:00:00.123456');
INSERT INTO ordering_event VALUES (3, 1, 'USER_REGISTERED', 1, 1, 0, 0, '2026-03-01 09:00:00.123456');
INSERT INTO ordering_event VALUES (5, 1, 'BALANCE_TOPPED_UP', 1, 1, 100000, 0, '2026-03-01 09:00:00.123456');
INSERT INTO ordering_event VALUES (7, 1, 'BALANCE_WITHDRAWN', 1, 1, 1000, 0, '2026-03-01 09:00:00.123456');
INSERT INTO ordering_event VALUES (9, 8, 'PRODUCT_ADDED', 8, 0, 0, 0, '2026-03-01 09:00:00.123456');
INSERT INTO ordering_event VALUES (12, 10, 'OPTION_ADDED', 10, 0, 100, 0, '2026-03-01 09:00:00.123456');
INSERT INTO ordering_event VALUES (15, 0, 'OPTION_ADDED', 13, 0, 50, 0, '2026-03-01 09:00:00.123456');
INSERT INTO ordering_event VALUES (17, 0, 'STOCK_ADJUSTED', 13, 0, -5, 0, '2026-03-01 09:00:00.123456');
INSERT INTO ordering_event VALUES (19, 5, 'COUPON_CREATED', 18, 0, 10, 0, '2026-03-01 09:00:00.123456');
INSERT INTO ordering_event VALUES (21, 7, 'COUPON_ISSUED', 20, 1, 0, 0, '2026-03-01 09:00:00.123456');
INSERT INTO ordering_event VALUES (27, 9, 'ORDER_PAID', 22, 1, 3767, 1, '2026-03-01 09:00:00.123456');
INSERT INTO ordering_event VALUES (31, 9, 'ORDER_REFUNDED', 22, 1, 919, 2, '2026-03-01 09:00:00.123456');
INSERT INTO ordering_event VALUES (36, 7, 'ORDER_PLACED', 33, 1, 2200, 1, '2026-03-01 09:00:00.123456');
INSERT INTO ordering_event VALUES (39, 7, 'ORDER_PAID', 33, 1, 2200, 2, '2026-03-01 09:00:00.123456');
INSERT INTO ordering_event VALUES (44, 1, 'ORDER_PAID', 40, 1, 2000, 1, '2026-03-01 09:00:00.123456');
INSERT INTO ordering_event VALUES (47, 1, 'ORDER_CANCELLED', 40, 1, 2000, 2, '2026-03-01 09:00:00.123456');
INSERT INTO ordering_event VALUES (52, 10, 'ORDER_PLACED', 49, 1, 2000, 1, '2026-03-01 09:00:00.123456');
INSERT INTO ordering_event_bucket VALUES (20001, 0, 2, '1970-01-01 00:00:00.000000', '2026-03-01 09:00:00.123456');
INSERT INTO ordering_event_bucket VALUES (20002, 1, 2, '1970-01-01 00:00:00.000000', '2026-03-01 09:00:00.123456');
INSERT INTO ordering_event_bucket VALUES (20003, 2, 0, '1970-01-01 00:00:00.000000', '2026-03-01 09:00:00.123456');
INSERT INTO ordering_event_bucket VALUES (20004, 3, 0, '1970-01-01 00:00:00.000000', '2026-03-01 09:00:00.123456');
INSERT INTO ordering_event_bucket VALUES (20005, 4, 0, '1970-01-01 00:00:00.000000', '2026-03-01 09:00:00.123456');
INSERT INTO ordering_event_bucket VALUES (20006, 5, 2, '1970-01-01 00:00:00.000000', '2026-03-01 09:00:00.123456');
INSERT INTO ordering_event_bucket VALUES (20007, 6, 0, '1970-01-01 00:00:00.000000', '2026-03-01 09:00:00.123456');
INSERT INTO ordering_event_bucket VALUES (20008, 7, 2, '1970-01-01 00:00:00.000000', '2026-03-01 09:00:00.123456');
INSERT INTO ordering_event_bucket VALUES (20009, 8, 2, '1970-01-01 00:00:00.000000', '2026-03-01 09:00:00.123456');
INSERT INTO ordering_event_bucket VALUES (20010, 9, 2, '1970-01-01 00:00:00.000000', '2026-03-01 09:00:00.123456');
INSERT INTO ordering_event_bucket VALUES (20011, 10, 2, '1970-01-01 00:00:00.000000', '2026-03-01 09:00:00.123456');
INSERT INTO ordering_event_bucket VALUES (20012, 11, 0, '1970-01-01 00:00:00.000000', '2026-03-01 09:00:00.123456');
INSERT INTO ordering_event_bucket VALUES (20013, 12, 0, '1970-01-01 00:00:00.000000', '2026-03-01 09:00:00.123456');
INSERT INTO ordering_event_delay VALUES (20014, 20, 21, 1, 'java.lang.IllegalStateException: 김민준 😀 \\ O''Neil; -- 5%', '2026-03-01 09:00:01.123456', '2026-03-01 09:00:00.123456');
INSERT INTO ordering_event_delay VALUES (20015, 33, 36, 1, 'java.lang.IllegalStateException: 김민준 😀 \\ O''Neil; -- 5%', '2026-03-01 09:00:01.123456', '2026-03-01 09:00:00.123456');
INSERT INTO ordering_event_delay VALUES (20016, 8, 9, 1, 'java.lang.IllegalStateException: 김민준 😀 \\ O''Neil; -- 5%', '2026-03-01 09:00:01.123456', '2026-03-01 09:00:00.123456');
INSERT INTO ordering_event_delay VALUES (20017, 22, 27, 1, 'java.lang.IllegalStateException: 김민준 😀 \\ O''Neil; -- 5%', '2026-03-01 09:00:01.123456', '2026-03-01 09:00:00.123456');
INSERT INTO ordering_event_delay VALUES (20018, 10, 12, 1, 'java.lang.IllegalStateException: 김민준 😀 \\ O''Neil; -- 5%', '2026-03-01 09:00:01.123456', '2026-03-01 09:00:00.123456');
INSERT INTO ordering_event_delay VALUES (20019, 49, 52, 1, 'java.lang.IllegalStateException: 김민준 😀 \\ O''Neil; -- 5%', '2026-03-01 09:00:01.123456', '2026-03-01 09:00:00.123456');
INSERT INTO ordering_event_delay VALUES (20020, 13, 15, 1, 'java.lang.IllegalStateException: 김민준 😀 \\ O''Neil; -- 5%', '2026-03-01 09:00:01.123456', '2026-03-01 09:00:00.123456');
INSERT INTO ordering_event_delay VALUES (20021, 1, 3, 1, 'java.lang.IllegalStateException: 김민준 😀 \\ O''Neil; -- 5%', '2026-03-01 09:00:01.123456', '2026-03-01 09:00:00.123456');
INSERT INTO ordering_event_delay VALUES (20022, 40, 44, 1, 'java.lang.IllegalStateException: 김민준 😀 \\ O''Neil; -- 5%', '2026-03-01 09:00:01.123456', '2026-03-01 09:00:00.123456');
INSERT INTO ordering_event_delay VALUES (20023, 18, 19, 1, 'java.lang.IllegalStateException: 김민준 😀 \\ O''Neil; -- 5%', '2026-03-01 09:00:01.123456', '2026-03-01 09:00:00.123456');
INSERT INTO ordering_stock_adjustment VALUES (11, 10, 100, '2026-03-01 09:00:00.123456');
INSERT INTO ordering_stock_adjustment VALUES (14, 13, 50, '2026-03-01 09:00:00.123456');
INSERT INTO ordering_stock_adjustment VALUES (16, 13, -5, '2026-03-01 09:00:00.123456');
INSERT INTO ordering_sales VALUES (28, '8:4', '2026-03-01 09:00:00.000000');
INSERT INTO ordering_sales VALUES (32, '8:-1', '2026-03-01 09:00:00.000000');
INSERT INTO ordering_sales VALUES (38, '8:2', '2026-03-01 09:00:00.000000');
INSERT INTO ordering_sales VALUES (45, '8:2', '2026-03-01 09:00:00.000000');
INSERT INTO ordering_sales VALUES (48, '8:-2', '2026-03-01 09:00:00.000000');
INSERT INTO ordering_sales VALUES (54, '8:2', '2026-03-01 09:00:00.000000');
INSERT INTO ordering_command_key VALUES (0, 'add-product', 'add', '8+Nrc/p0vpCrl/klcakueVp9sAnlvQXTduebbkl3JmI', 8, '2026-03-01 09:00:00.123456');
INSERT INTO ordering_command_key VALUES (0, 'adjust-stock', 'fewer', 'dmBKv9LYppZ3McI8DuUiDvKL7DG4rkLcU41888hA/5k', 13, '2026-03-01 09:00:00.123456');
INSERT INTO ordering_command_key VALUES (0, 'cancel', 'cancel', '6V2WIyKdYulB7mvtL+l4gPN0wL4bqrcqiQRY800eOBg', 40, '2026-03-01 09:00:00.123456');
INSERT INTO ordering_command_key VALUES (0, 'confirm', 'card-7', 'mSZMGSVRE81PqaPOEvR+r6XIG0//JjuIAI8ocbC9xI8', 33, '2026-03-01 09:00:00.123456');
INSERT INTO ordering_command_key VALUES (0, 'create-coupon', 'coupon', 'ftSUCowaNHtk810CJr6Jcxc4IGJUtEIwCC7hcinxVeg', 18, '2026-03-01 09:00:00.123456');
INSERT INTO ordering_command_key VALUES (0, 'refund', 'refund', 'ZK7laso194LZ/cq2aFR1ZFXQZNAOG6KiKXoddbMF4uE', 30, '2026-03-01 09:00:00.123456');
INSERT INTO ordering_command_key VALUES (0, 'register', 'register', 'F2V/+3UsGU714YJqqdPiUdaffJmlht6r5m2sxZ81gI0', 1, '2026-03-01 09:00:00.123456');
INSERT INTO ordering_command_key VALUES (1, 'issue', 'issue', 'eKTBGMnIBtV6hTFL2V2Q5WOyp1CjfTNao0uFDcGEMA0', 20, '2026-03-01 09:00:00.123456');
INSERT INTO ordering_command_key VALUES (1, 'order', 'card', 'gaqInjYZD3dwoMrXmooDjDPQyWNqRUYXTqeulUFEGJQ', 33, '2026-03-01 09:00:00.123456');
INSERT INTO ordering_command_key VALUES (1, 'order', 'paid', 'fKfXOGoXsR4WUGQc0F9je7KoUxRRlfoQmILOirS6F9M', 22, '2026-03-01 09:00:00.123456');
INSERT INTO ordering_command_key VALUES (1, 'order', 'regret', '0yLJ0onX+4zQoYv1P8cA/dBcSixCc0mIKOKLfojM9os', 40, '2026-03-01 09:00:00.123456');
INSERT INTO ordering_command_key VALUES (1, 'order', 'waiting', 'o7iqhwl34P+Jwu0qKfDTOLFUemd3QBeh+kFEN+OrA0U', 49, '2026-03-01 09:00:00.123456');
INSERT INTO ordering_command_key VALUES (1, 'top-up', 'top-up', 'f/dPqYzaxuNvpTgj1j/xM89WSDHxy4hMAp1uv3X6zzM', 1, '2026-03-01 09:00:00.123456');
INSERT INTO ordering_command_key VALUES (1, 'withdraw', 'withdraw', '/f3Cz3fG9YpcSYRT/Fo6LzHO3zoq46FqVnqyaoQQQfQ', 1, '2026-03-01 09:00:00.123456');
INSERT INTO ordering_commit_marker VALUES (10001, 2, '2026-12-18 18:48:38.069995');
INSERT INTO ordering_commit_marker VALUES (10002, 2, '2026-12-18 18:48:38.079091');
INSERT INTO ordering_commit_marker VALUES (10003, 2, '2026-12-18 18:48:38.092635');
INSERT INTO ordering_commit_marker VALUES (10004, 2, '2026-12-18 18:48:38.099414');
INSERT INTO ordering_commit_marker VALUES (10005, 2, '2026-12-18 18:48:38.110989');
INSERT INTO ordering_commit_marker VALUES (10006, 2, '2026-12-18 18:48:38.119490');
INSERT INTO ordering_commit_marker VALUES (10007, 1, '2026-12-18 18:48:38.047632');
INSERT INTO ordering_commit_marker VALUES (10008, 1, '2026-12-18 18:48:38.057343');
INSERT INTO ordering_commit_marker VALUES (30001, 1, '2026-12-18 18:48:38.140480');
INSERT INTO ordering_commit_marker VALUES (30002, 1, '2026-12-18 18:48:38.150848');
INSERT INTO ordering_commit_marker VALUES (30003, 1, '2026-12-18 18:48:38.160508');
INSERT INTO ordering_commit_marker VALUES (30004, 0, '2026-12-18 18:48:38.138764');
INSERT INTO ordering_commit_marker VALUES (30005, 0, '2026-12-18 18:48:38.138773');
INSERT INTO ordering_commit_marker VALUES (30006, 0, '2026-12-18 18:48:38.138781');
INSERT INTO ordering_commit_marker VALUES (30007, 0, '2026-12-18 18:48:38.138789');
INSERT INTO ordering_commit_marker VALUES (30008, 0, '2026-12-18 18:48:38.138796');
INSERT INTO ordering_id_block VALUES (1);
INSERT INTO ordering_id_block VALUES (2);
INSERT INTO ordering_id_block VALUES (3);
INSERT INTO ordering_id_block VALUES (4);
