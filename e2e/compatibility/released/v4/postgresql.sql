-- The tables of the shop model, with the additions of the ordering engine.
-- ordering_ stands for the table prefix. With Flyway, set it in placeholders.prefix.

CREATE TABLE ordering_user (
  id BIGINT NOT NULL,
  name VARCHAR(255) NOT NULL,
  email VARCHAR(255),
  external_id VARCHAR(255) COLLATE "C",
  created_at TIMESTAMP(6) WITH TIME ZONE NOT NULL,
  modified_at TIMESTAMP(6) WITH TIME ZONE NOT NULL,
  CONSTRAINT ordering_user_pk PRIMARY KEY (id)
);

CREATE UNIQUE INDEX ordering_user_external_id_key ON ordering_user (external_id) WHERE external_id IS NOT NULL;

CREATE TABLE ordering_balance (
  id BIGINT NOT NULL,
  user_id BIGINT NOT NULL,
  balance BIGINT NOT NULL,
  created_at TIMESTAMP(6) WITH TIME ZONE NOT NULL,
  modified_at TIMESTAMP(6) WITH TIME ZONE NOT NULL,
  CONSTRAINT ordering_balance_pk PRIMARY KEY (id),
  CONSTRAINT ordering_balance_user_id_key UNIQUE (user_id),
  CONSTRAINT ordering_balance_user_id_fk FOREIGN KEY (user_id) REFERENCES ordering_user (id),
  CONSTRAINT ordering_balance_balance_check CHECK (balance >= 0)
) WITH (fillfactor = 80);

CREATE TABLE ordering_coupon (
  id BIGINT NOT NULL,
  discount_price BIGINT NOT NULL,
  quantity BIGINT NOT NULL,
  opening_quantity BIGINT NOT NULL,
  validity_micros BIGINT NOT NULL,
  issue_from TIMESTAMP(6) WITH TIME ZONE,
  issue_until TIMESTAMP(6) WITH TIME ZONE,
  external_id VARCHAR(255) COLLATE "C",
  created_at TIMESTAMP(6) WITH TIME ZONE NOT NULL,
  modified_at TIMESTAMP(6) WITH TIME ZONE NOT NULL,
  CONSTRAINT ordering_coupon_pk PRIMARY KEY (id),
  CONSTRAINT ordering_coupon_discount_price_check CHECK (discount_price >= 0),
  CONSTRAINT ordering_coupon_quantity_check CHECK (quantity >= 0 AND quantity <= opening_quantity)
) WITH (fillfactor = 80);

CREATE UNIQUE INDEX ordering_coupon_external_id_key ON ordering_coupon (external_id) WHERE external_id IS NOT NULL;

CREATE INDEX ordering_coupon_created_at ON ordering_coupon (created_at, id);

CREATE TABLE ordering_issued_coupon (
  id BIGINT NOT NULL,
  user_id BIGINT NOT NULL,
  coupon_id BIGINT NOT NULL,
  status VARCHAR(20) NOT NULL,
  used_at TIMESTAMP(6) WITH TIME ZONE,
  expired_at TIMESTAMP(6) WITH TIME ZONE NOT NULL,
  created_at TIMESTAMP(6) WITH TIME ZONE NOT NULL,
  CONSTRAINT ordering_issued_coupon_pk PRIMARY KEY (id),
  CONSTRAINT ordering_issued_coupon_user_id_coupon_id_key UNIQUE (user_id, coupon_id),
  CONSTRAINT ordering_issued_coupon_user_id_fk FOREIGN KEY (user_id) REFERENCES ordering_user (id),
  CONSTRAINT ordering_issued_coupon_coupon_id_fk FOREIGN KEY (coupon_id) REFERENCES ordering_coupon (id),
  CONSTRAINT ordering_issued_coupon_status_check CHECK (status IN ('ISSUED', 'USED'))
) WITH (fillfactor = 80);

CREATE INDEX ordering_issued_coupon_created_at ON ordering_issued_coupon (user_id, created_at, id);

CREATE TABLE ordering_balance_history (
  id BIGINT NOT NULL,
  balance_id BIGINT NOT NULL,
  issued_coupon_id BIGINT,
  amount BIGINT NOT NULL,
  transaction_type VARCHAR(20) NOT NULL,
  created_at TIMESTAMP(6) WITH TIME ZONE NOT NULL,
  CONSTRAINT ordering_balance_history_pk PRIMARY KEY (id),
  CONSTRAINT ordering_balance_history_balance_id_fk FOREIGN KEY (balance_id) REFERENCES ordering_balance (id),
  CONSTRAINT ordering_balance_history_issued_coupon_id_fk FOREIGN KEY (issued_coupon_id) REFERENCES ordering_issued_coupon (id),
  CONSTRAINT ordering_balance_history_transaction_type_check CHECK (transaction_type IN ('TOP_UP', 'USE', 'REFUND', 'WITHDRAWAL'))
);

CREATE INDEX ordering_balance_history_created_at ON ordering_balance_history (balance_id, created_at, id);

CREATE TABLE ordering_product (
  id BIGINT NOT NULL,
  brand VARCHAR(255) NOT NULL,
  name VARCHAR(255) NOT NULL,
  external_id VARCHAR(255) COLLATE "C",
  created_at TIMESTAMP(6) WITH TIME ZONE NOT NULL,
  modified_at TIMESTAMP(6) WITH TIME ZONE NOT NULL,
  CONSTRAINT ordering_product_pk PRIMARY KEY (id)
);

CREATE UNIQUE INDEX ordering_product_external_id_key ON ordering_product (external_id) WHERE external_id IS NOT NULL;

CREATE INDEX ordering_product_created_at ON ordering_product (created_at, id);

CREATE TABLE ordering_product_details (
  id BIGINT NOT NULL,
  product_id BIGINT NOT NULL,
  option_value VARCHAR(255) NOT NULL,
  price BIGINT NOT NULL,
  stock BIGINT NOT NULL,
  on_sale BOOLEAN NOT NULL,
  external_id VARCHAR(255) COLLATE "C",
  created_at TIMESTAMP(6) WITH TIME ZONE NOT NULL,
  modified_at TIMESTAMP(6) WITH TIME ZONE NOT NULL,
  CONSTRAINT ordering_product_details_pk PRIMARY KEY (id),
  CONSTRAINT ordering_product_details_product_id_fk FOREIGN KEY (product_id) REFERENCES ordering_product (id),
  CONSTRAINT ordering_product_details_price_check CHECK (price >= 0),
  CONSTRAINT ordering_product_details_stock_check CHECK (stock >= 0)
) WITH (fillfactor = 80);

CREATE UNIQUE INDEX ordering_product_details_external_id_key ON ordering_product_details (external_id) WHERE external_id IS NOT NULL;

CREATE INDEX ordering_product_details_product_id ON ordering_product_details (product_id, id);

CREATE TABLE ordering_order (
  id BIGINT NOT NULL,
  user_id BIGINT NOT NULL,
  issued_coupon_id BIGINT,
  order_date TIMESTAMP(6) WITH TIME ZONE NOT NULL,
  status VARCHAR(20) NOT NULL,
  total_amount BIGINT NOT NULL,
  discount_amount BIGINT NOT NULL,
  payment_amount BIGINT NOT NULL,
  external_id VARCHAR(255) COLLATE "C",
  expires_at TIMESTAMP(6) WITH TIME ZONE,
  version BIGINT NOT NULL,
  created_at TIMESTAMP(6) WITH TIME ZONE NOT NULL,
  modified_at TIMESTAMP(6) WITH TIME ZONE NOT NULL,
  CONSTRAINT ordering_order_pk PRIMARY KEY (id),
  CONSTRAINT ordering_order_user_id_fk FOREIGN KEY (user_id) REFERENCES ordering_user (id),
  CONSTRAINT ordering_order_issued_coupon_id_fk FOREIGN KEY (issued_coupon_id) REFERENCES ordering_issued_coupon (id),
  CONSTRAINT ordering_order_status_check CHECK (status IN ('PLACED', 'PAID', 'CANCELLED')),
  CONSTRAINT ordering_order_amount_check CHECK (discount_amount >= 0 AND payment_amount >= 0 AND total_amount = discount_amount + payment_amount)
) WITH (fillfactor = 90);

CREATE UNIQUE INDEX ordering_order_external_id_key ON ordering_order (external_id) WHERE external_id IS NOT NULL;

CREATE INDEX ordering_order_created_at ON ordering_order (user_id, created_at, id);

CREATE INDEX ordering_order_status ON ordering_order (status, created_at, id);

CREATE INDEX ordering_order_expires_at ON ordering_order (expires_at, id) WHERE status = 'PLACED';

CREATE TABLE ordering_order_item (
  id BIGINT NOT NULL,
  order_id BIGINT NOT NULL,
  product_detail_id BIGINT NOT NULL,
  unit_price BIGINT NOT NULL,
  quantity BIGINT NOT NULL,
  discount_share BIGINT NOT NULL,
  refunded BIGINT DEFAULT 0 NOT NULL,
  restocked BIGINT DEFAULT 0 NOT NULL,
  created_at TIMESTAMP(6) WITH TIME ZONE NOT NULL,
  modified_at TIMESTAMP(6) WITH TIME ZONE NOT NULL,
  CONSTRAINT ordering_order_item_pk PRIMARY KEY (id),
  CONSTRAINT ordering_order_item_order_id_fk FOREIGN KEY (order_id) REFERENCES ordering_order (id),
  CONSTRAINT ordering_order_item_product_detail_id_fk FOREIGN KEY (product_detail_id) REFERENCES ordering_product_details (id),
  CONSTRAINT ordering_order_item_amount_check CHECK (unit_price >= 0 AND quantity > 0 AND discount_share >= 0),
  CONSTRAINT ordering_order_item_refunded_check CHECK (restocked >= 0 AND refunded >= 0 AND quantity >= refunded)
);

CREATE INDEX ordering_order_item_order_id ON ordering_order_item (order_id, id);

CREATE TABLE ordering_payment (
  id BIGINT NOT NULL,
  order_id BIGINT NOT NULL,
  status VARCHAR(20) NOT NULL,
  amount BIGINT NOT NULL,
  paid_at TIMESTAMP(6) WITH TIME ZONE,
  reference VARCHAR(255),
  created_at TIMESTAMP(6) WITH TIME ZONE NOT NULL,
  modified_at TIMESTAMP(6) WITH TIME ZONE NOT NULL,
  CONSTRAINT ordering_payment_pk PRIMARY KEY (id),
  CONSTRAINT ordering_payment_order_id_key UNIQUE (order_id),
  CONSTRAINT ordering_payment_order_id_fk FOREIGN KEY (order_id) REFERENCES ordering_order (id),
  CONSTRAINT ordering_payment_status_check CHECK (status IN ('PENDING', 'PAID', 'CANCELLED', 'PARTLY_REFUNDED', 'REFUNDED')),
  CONSTRAINT ordering_payment_amount_check CHECK (amount >= 0)
) WITH (fillfactor = 90);

CREATE TABLE ordering_refund (
  id BIGINT NOT NULL,
  order_id BIGINT NOT NULL,
  amount BIGINT NOT NULL,
  created_at TIMESTAMP(6) WITH TIME ZONE NOT NULL,
  CONSTRAINT ordering_refund_pk PRIMARY KEY (id),
  CONSTRAINT ordering_refund_order_id_fk FOREIGN KEY (order_id) REFERENCES ordering_order (id),
  CONSTRAINT ordering_refund_amount_check CHECK (amount >= 0)
);

CREATE TABLE ordering_event (
  id BIGINT NOT NULL,
  bucket BIGINT NOT NULL,
  type VARCHAR(40) NOT NULL,
  subject_id BIGINT NOT NULL,
  user_id BIGINT NOT NULL,
  amount BIGINT NOT NULL,
  version BIGINT NOT NULL,
  created_at TIMESTAMP(6) WITH TIME ZONE NOT NULL,
  CONSTRAINT ordering_event_pk PRIMARY KEY (id)
);

CREATE INDEX ordering_event_bucket_subject_id ON ordering_event (bucket, subject_id, version, id);

CREATE TABLE ordering_event_bucket (
  id BIGINT NOT NULL,
  bucket BIGINT NOT NULL,
  version BIGINT NOT NULL,
  leased_until TIMESTAMP(6) WITH TIME ZONE NOT NULL,
  created_at TIMESTAMP(6) WITH TIME ZONE NOT NULL,
  CONSTRAINT ordering_event_bucket_pk PRIMARY KEY (id),
  CONSTRAINT ordering_event_bucket_bucket_key UNIQUE (bucket)
);

CREATE TABLE ordering_event_delay (
  id BIGINT NOT NULL,
  subject_id BIGINT NOT NULL,
  event_id BIGINT NOT NULL,
  failures BIGINT NOT NULL,
  reason VARCHAR(255),
  retry_at TIMESTAMP(6) WITH TIME ZONE,
  created_at TIMESTAMP(6) WITH TIME ZONE NOT NULL,
  CONSTRAINT ordering_event_delay_pk PRIMARY KEY (id),
  CONSTRAINT ordering_event_delay_subject_id_key UNIQUE (subject_id)
);

CREATE INDEX ordering_event_delay_retry_at ON ordering_event_delay (retry_at, id);

CREATE INDEX ordering_event_delay_created_at ON ordering_event_delay (created_at, id);

CREATE TABLE ordering_stock_adjustment (
  id BIGINT NOT NULL,
  product_detail_id BIGINT NOT NULL,
  units BIGINT NOT NULL,
  created_at TIMESTAMP(6) WITH TIME ZONE NOT NULL,
  CONSTRAINT ordering_stock_adjustment_pk PRIMARY KEY (id),
  CONSTRAINT ordering_stock_adjustment_product_detail_id_fk FOREIGN KEY (product_detail_id) REFERENCES ordering_product_details (id)
);

-- Units sold per product in one hour. An hour can have several rows, which add up.

CREATE TABLE ordering_sales (
  id BIGINT NOT NULL,
  units VARCHAR(255) NOT NULL,
  created_at TIMESTAMP(6) WITH TIME ZONE NOT NULL,
  CONSTRAINT ordering_sales_pk PRIMARY KEY (id)
);

CREATE INDEX ordering_sales_created_at ON ordering_sales (created_at);

-- content is the SHA-256 hash of the command, in Base64.

CREATE TABLE ordering_command_key (
  scope BIGINT NOT NULL,
  command VARCHAR(20) NOT NULL,
  idempotency_key VARCHAR(255) COLLATE "C" NOT NULL,
  content VARCHAR(43) NOT NULL,
  result_id BIGINT NOT NULL,
  created_at TIMESTAMP(6) WITH TIME ZONE NOT NULL,
  CONSTRAINT ordering_command_key_pk PRIMARY KEY (scope, command, idempotency_key)
);

CREATE INDEX ordering_command_key_created_at ON ordering_command_key (created_at);

-- One row for each concurrent transaction of an engine. It shows whether a commit took effect if the response was lost.

CREATE TABLE ordering_commit_marker (
  id BIGINT NOT NULL,
  transaction_number BIGINT NOT NULL,
  used_at TIMESTAMP(6) WITH TIME ZONE NOT NULL,
  CONSTRAINT ordering_commit_marker_pk PRIMARY KEY (id)
);

-- Each row reserves 10,000 ids, for all tables. Transactions do not wait for each other here.

CREATE TABLE ordering_id_block (
  id BIGINT GENERATED BY DEFAULT AS IDENTITY NOT NULL,
  CONSTRAINT ordering_id_block_pk PRIMARY KEY (id)
);

CREATE TABLE ordering_schema_version (
  version INTEGER NOT NULL,
  installed_at TIMESTAMP(6) WITH TIME ZONE NOT NULL,
  CONSTRAINT ordering_schema_version_pk PRIMARY KEY (version)
);

INSERT INTO ordering_schema_version (version, installed_at)
SELECT 1, CURRENT_TIMESTAMP WHERE NOT EXISTS (SELECT 1 FROM ordering_schema_version WHERE version = 1);
-- Terms and names of coupons, limits for customers, names in orders, shipments, and the orders of balance entries.
-- Quick on tables of any size: no row is rewritten. The negative version tells older processes that they can go on.

ALTER TABLE ordering_coupon
  ADD COLUMN IF NOT EXISTS name VARCHAR(255),
  ADD COLUMN IF NOT EXISTS percent BIGINT DEFAULT 0 NOT NULL,
  ADD COLUMN IF NOT EXISTS highest_discount BIGINT,
  ADD COLUMN IF NOT EXISTS minimum_order BIGINT DEFAULT 0 NOT NULL,
  ADD COLUMN IF NOT EXISTS usable_until TIMESTAMP(6) WITH TIME ZONE;

ALTER TABLE ordering_product_details
  ADD COLUMN IF NOT EXISTS item_name VARCHAR(800),
  ADD COLUMN IF NOT EXISTS per_customer BIGINT,
  ADD COLUMN IF NOT EXISTS on_limited_sale BOOLEAN DEFAULT FALSE NOT NULL;

ALTER TABLE ordering_order
  ADD COLUMN IF NOT EXISTS shipped_at TIMESTAMP(6) WITH TIME ZONE;

ALTER TABLE ordering_order_item
  ADD COLUMN IF NOT EXISTS name VARCHAR(800),
  ADD COLUMN IF NOT EXISTS customer_limit_id BIGINT;

ALTER TABLE ordering_balance_history
  ADD COLUMN IF NOT EXISTS order_id BIGINT;

CREATE TABLE IF NOT EXISTS ordering_customer_limit (
  id BIGINT NOT NULL,
  user_id BIGINT NOT NULL,
  product_detail_id BIGINT NOT NULL,
  most_units BIGINT NOT NULL,
  units_left BIGINT NOT NULL,
  created_at TIMESTAMP(6) WITH TIME ZONE NOT NULL,
  modified_at TIMESTAMP(6) WITH TIME ZONE NOT NULL,
  CONSTRAINT ordering_customer_limit_pk PRIMARY KEY (id),
  CONSTRAINT ordering_customer_limit_user_id_key UNIQUE (user_id, product_detail_id),
  CONSTRAINT ordering_customer_limit_user_id_fk FOREIGN KEY (user_id) REFERENCES ordering_user (id),
  CONSTRAINT ordering_customer_limit_product_detail_id_fk FOREIGN KEY (product_detail_id) REFERENCES ordering_product_details (id),
  CONSTRAINT ordering_customer_limit_units_left_check CHECK (units_left >= 0)
) WITH (fillfactor = 80);

INSERT INTO ordering_schema_version (version, installed_at)
SELECT -2, CURRENT_TIMESTAMP WHERE NOT EXISTS (SELECT 1 FROM ordering_schema_version WHERE version = -2);
-- Fees, charges, orders that are paid in two parts, refunds without units, and money to return outside the engine.
-- Quick on tables of any size: no row is rewritten. The negative version tells older processes that they can go on.
-- But they must not change an order that has any of this. Only newer ones keep its money_version equal to its version,
-- and its expires_at lies 1,000 years later, where older ones do not find it.

ALTER TABLE ordering_order
  ADD COLUMN IF NOT EXISTS fee_amount BIGINT,
  ADD COLUMN IF NOT EXISTS balance_amount BIGINT,
  ADD COLUMN IF NOT EXISTS other_refunds BIGINT,
  ADD COLUMN IF NOT EXISTS money_version BIGINT,
  DROP CONSTRAINT IF EXISTS ordering_order_money_version_check,
  ADD CONSTRAINT ordering_order_money_version_check CHECK (money_version = version) NOT VALID;

ALTER TABLE ordering_order_item
  ADD COLUMN IF NOT EXISTS charge BIGINT;

ALTER TABLE ordering_refund
  ADD COLUMN IF NOT EXISTS balance_amount BIGINT;

CREATE TABLE IF NOT EXISTS ordering_repayment (
  id BIGINT NOT NULL,
  order_id BIGINT NOT NULL,
  reason VARCHAR(40) NOT NULL,
  cause VARCHAR(255) NOT NULL,
  reference VARCHAR(255) NOT NULL,
  amount BIGINT NOT NULL,
  done_at TIMESTAMP(6) WITH TIME ZONE,
  created_at TIMESTAMP(6) WITH TIME ZONE NOT NULL,
  modified_at TIMESTAMP(6) WITH TIME ZONE NOT NULL,
  CONSTRAINT ordering_repayment_pk PRIMARY KEY (id),
  CONSTRAINT ordering_repayment_cause_key UNIQUE (reason, cause),
  CONSTRAINT ordering_repayment_order_id_fk FOREIGN KEY (order_id) REFERENCES ordering_order (id),
  CONSTRAINT ordering_repayment_amount_check CHECK (amount > 0)
);

CREATE INDEX IF NOT EXISTS ordering_repayment_created_at ON ordering_repayment (created_at, id) WHERE done_at IS NULL;
CREATE INDEX IF NOT EXISTS ordering_repayment_order_id ON ordering_repayment (order_id, id);
CREATE INDEX IF NOT EXISTS ordering_repayment_reference ON ordering_repayment (reference, id);

INSERT INTO ordering_schema_version (version, installed_at)
SELECT -3, CURRENT_TIMESTAMP WHERE NOT EXISTS (SELECT 1 FROM ordering_schema_version WHERE version = -3);
-- Options that share one limit for each customer, and coupons whose end is being changed.
-- Quick on tables of any size: no row is rewritten. The negative version tells older processes that they can go on.
-- They do not sell such options, because they look only at on_sale and on_limited_sale.

ALTER TABLE ordering_product_details
  ADD COLUMN IF NOT EXISTS on_shared_sale BOOLEAN DEFAULT FALSE NOT NULL,
  ADD COLUMN IF NOT EXISTS limit_option_id BIGINT;

ALTER TABLE ordering_coupon
  ADD COLUMN IF NOT EXISTS earlier_end TIMESTAMP(6) WITH TIME ZONE;

INSERT INTO ordering_schema_version (version, installed_at)
SELECT -4, CURRENT_TIMESTAMP WHERE NOT EXISTS (SELECT 1 FROM ordering_schema_version WHERE version = -4);
INSERT INTO ordering_user VALUES (1, '김민준 😀 \ O''Neil; -- 5%', 'minjun@example.com', 'kim', '2026-03-01 04:00:00.123456-05', '2026-03-01 04:00:00.123456-05');
INSERT INTO ordering_balance VALUES (1, 1, 96072, '2026-03-01 04:00:00.123456-05', '2026-03-01 04:00:00.123456-05');
INSERT INTO ordering_coupon VALUES (18, 333, 9, 10, 31536000000000, null, null, 'spring', '2026-03-01 04:00:00.123456-05', '2026-03-01 04:00:00.123456-05', null, 0, null, 0, null, null);
INSERT INTO ordering_issued_coupon VALUES (20, 1, 18, 'USED', '2026-03-01 04:00:00.123456-05', '2027-03-01 04:00:00.123456-05', '2026-03-01 04:00:00.123456-05');
INSERT INTO ordering_balance_history VALUES (2, 1, null, 0, 'TOP_UP', '2026-03-01 04:00:00.123456-05', null);
INSERT INTO ordering_balance_history VALUES (4, 1, null, 100000, 'TOP_UP', '2026-03-01 04:00:00.123456-05', null);
INSERT INTO ordering_balance_history VALUES (6, 1, null, -1000, 'WITHDRAWAL', '2026-03-01 04:00:00.123456-05', null);
INSERT INTO ordering_balance_history VALUES (26, 1, 20, -3767, 'USE', '2026-03-01 04:00:00.123456-05', 22);
INSERT INTO ordering_balance_history VALUES (30, 1, null, 919, 'REFUND', '2026-03-01 04:00:00.123456-05', 22);
INSERT INTO ordering_balance_history VALUES (42, 1, null, -2000, 'USE', '2026-03-01 04:00:00.123456-05', 39);
INSERT INTO ordering_balance_history VALUES (45, 1, null, 2000, 'REFUND', '2026-03-01 04:00:00.123456-05', 39);
INSERT INTO ordering_balance_history VALUES (73, 1, null, -80, 'USE', '2026-03-01 04:00:00.123456-05', 70);
INSERT INTO ordering_product VALUES (8, 'Acme', '사과', 'apple', '2026-03-01 04:00:00.123456-05', '2026-03-01 04:00:00.123456-05');
INSERT INTO ordering_product VALUES (54, 'Acme', 'Sneaker', null, '2026-03-01 04:00:00.123456-05', '2026-03-01 04:00:00.123456-05');
INSERT INTO ordering_product_details VALUES (13, 8, 'green', 1100, 42, true, null, '2026-03-01 04:00:00.123456-05', '2026-03-01 04:00:00.123456-05', 'Acme 사과, green', null, false, false, null);
INSERT INTO ordering_product_details VALUES (10, 8, 'red', 1000, 96, true, 'red', '2026-03-01 04:00:00.123456-05', '2026-03-01 04:00:00.123456-05', 'Acme 사과, red', null, false, false, null);
INSERT INTO ordering_product_details VALUES (59, 54, '43', 500, 9, false, null, '2026-03-01 04:00:00.123456-05', '2026-03-01 04:00:00.123456-05', 'Acme Sneaker, 43', 8, false, true, 56);
INSERT INTO ordering_product_details VALUES (56, 54, '42', 500, 5, false, null, '2026-03-01 04:00:00.123456-05', '2026-03-01 04:00:00.123456-05', 'Acme Sneaker, 42', 8, false, true, 56);
INSERT INTO ordering_order VALUES (22, 1, 20, '2026-03-01 04:00:00.123456-05', 'PAID', 4100, 333, 3767, null, null, 2, '2026-03-01 04:00:00.123456-05', '2026-03-01 04:00:00.123456-05', null, null, null, null, null);
INSERT INTO ordering_order VALUES (33, 1, null, '2026-03-01 04:00:00.123456-05', 'PAID', 2200, 0, 2200, null, '2026-03-01 04:30:00.123456-05', 2, '2026-03-01 04:00:00.123456-05', '2026-03-01 04:00:00.123456-05', null, null, null, null, null);
INSERT INTO ordering_order VALUES (39, 1, null, '2026-03-01 04:00:00.123456-05', 'CANCELLED', 2000, 0, 2000, null, null, 2, '2026-03-01 04:00:00.123456-05', '2026-03-01 04:00:00.123456-05', null, null, null, null, null);
INSERT INTO ordering_order VALUES (48, 1, null, '2026-03-01 04:00:00.123456-05', 'PLACED', 2000, 0, 2000, 'waiting', '2026-03-01 04:30:00.123456-05', 1, '2026-03-01 04:00:00.123456-05', '2026-03-01 04:00:00.123456-05', null, null, null, null, null);
INSERT INTO ordering_order VALUES (64, 1, null, '2026-03-01 04:00:00.123456-05', 'PLACED', 1050, 0, 1050, null, '3026-03-09 04:30:00.123456-05', 1, '2026-03-01 04:00:00.123456-05', '2026-03-01 04:00:00.123456-05', null, 50, null, null, 1);
INSERT INTO ordering_order VALUES (70, 1, null, '2026-03-01 04:00:00.123456-05', 'PAID', 1030, 0, 1030, null, '3026-03-09 04:30:00.123456-05', 3, '2026-03-01 04:00:00.123456-05', '2026-03-01 04:00:00.123456-05', null, null, 80, 70, 3);
INSERT INTO ordering_order_item VALUES (24, 22, 13, 1100, 1, 89, 0, 0, '2026-03-01 04:00:00.123456-05', '2026-03-01 04:00:00.123456-05', 'Acme 사과, green', null, null);
INSERT INTO ordering_order_item VALUES (23, 22, 10, 1000, 3, 244, 1, 1, '2026-03-01 04:00:00.123456-05', '2026-03-01 04:00:00.123456-05', 'Acme 사과, red', null, null);
INSERT INTO ordering_order_item VALUES (34, 33, 13, 1100, 2, 0, 0, 0, '2026-03-01 04:00:00.123456-05', '2026-03-01 04:00:00.123456-05', 'Acme 사과, green', null, null);
INSERT INTO ordering_order_item VALUES (40, 39, 10, 1000, 2, 0, 0, 0, '2026-03-01 04:00:00.123456-05', '2026-03-01 04:00:00.123456-05', 'Acme 사과, red', null, null);
INSERT INTO ordering_order_item VALUES (49, 48, 10, 1000, 2, 0, 0, 0, '2026-03-01 04:00:00.123456-05', '2026-03-01 04:00:00.123456-05', 'Acme 사과, red', null, null);
INSERT INTO ordering_order_item VALUES (66, 64, 56, 500, 2, 0, 0, 0, '2026-03-01 04:00:00.123456-05', '2026-03-01 04:00:00.123456-05', 'Acme Sneaker, 42', 65, null);
INSERT INTO ordering_order_item VALUES (71, 70, 56, 500, 2, 0, 0, 0, '2026-03-01 04:00:00.123456-05', '2026-03-01 04:00:00.123456-05', 'Acme Sneaker, 42', 65, 30);
INSERT INTO ordering_payment VALUES (25, 22, 'PARTLY_REFUNDED', 3767, '2026-03-01 04:00:00.123456-05', null, '2026-03-01 04:00:00.123456-05', '2026-03-01 04:00:00.123456-05');
INSERT INTO ordering_payment VALUES (35, 33, 'PAID', 2200, '2026-03-01 04:00:00.123456-05', 'card-7', '2026-03-01 04:00:00.123456-05', '2026-03-01 04:00:00.123456-05');
INSERT INTO ordering_payment VALUES (41, 39, 'REFUNDED', 2000, '2026-03-01 04:00:00.123456-05', null, '2026-03-01 04:00:00.123456-05', '2026-03-01 04:00:00.123456-05');
INSERT INTO ordering_payment VALUES (50, 48, 'PENDING', 2000, null, null, '2026-03-01 04:00:00.123456-05', '2026-03-01 04:00:00.123456-05');
INSERT INTO ordering_payment VALUES (67, 64, 'PENDING', 1050, null, null, '2026-03-01 04:00:00.123456-05', '2026-03-01 04:00:00.123456-05');
INSERT INTO ordering_payment VALUES (72, 70, 'PARTLY_REFUNDED', 1030, '2026-03-01 04:00:00.123456-05', 'card-8', '2026-03-01 04:00:00.123456-05', '2026-03-01 04:00:00.123456-05');
INSERT INTO ordering_refund VALUES (29, 22, 919, '2026-03-01 04:00:00.123456-05', null);
INSERT INTO ordering_refund VALUES (77, 70, 70, '2026-03-01 04:00:00.123456-05', null);
INSERT INTO ordering_event VALUES (3, 1, 'USER_REGISTERED', 1, 1, 0, 0, '2026-03-01 04:00:00.123456-05');
INSERT INTO ordering_event VALUES (5, 1, 'BALANCE_TOPPED_UP', 1, 1, 100000, 0, '2026-03-01 04:00:00.123456-05');
INSERT INTO ordering_event VALUES (7, 1, 'BALANCE_WITHDRAWN', 1, 1, 1000, 0, '2026-03-01 04:00:00.123456-05');
INSERT INTO ordering_event VALUES (9, 8, 'PRODUCT_ADDED', 8, 0, 0, 0, '2026-03-01 04:00:00.123456-05');
INSERT INTO ordering_event VALUES (12, 10, 'OPTION_ADDED', 10, 0, 100, 0, '2026-03-01 04:00:00.123456-05');
INSERT INTO ordering_event VALUES (15, 0, 'OPTION_ADDED', 13, 0, 50, 0, '2026-03-01 04:00:00.123456-05');
INSERT INTO ordering_event VALUES (17, 0, 'STOCK_ADJUSTED', 13, 0, -5, 0, '2026-03-01 04:00:00.123456-05');
INSERT INTO ordering_event VALUES (19, 5, 'COUPON_CREATED', 18, 0, 10, 0, '2026-03-01 04:00:00.123456-05');
INSERT INTO ordering_event VALUES (21, 7, 'COUPON_ISSUED', 20, 1, 0, 0, '2026-03-01 04:00:00.123456-05');
INSERT INTO ordering_event VALUES (27, 9, 'ORDER_PAID', 22, 1, 3767, 1, '2026-03-01 04:00:00.123456-05');
INSERT INTO ordering_event VALUES (31, 9, 'ORDER_REFUNDED', 22, 1, 919, 2, '2026-03-01 04:00:00.123456-05');
INSERT INTO ordering_event VALUES (36, 7, 'ORDER_PLACED', 33, 1, 2200, 1, '2026-03-01 04:00:00.123456-05');
INSERT INTO ordering_event VALUES (38, 7, 'ORDER_PAID', 33, 1, 2200, 2, '2026-03-01 04:00:00.123456-05');
INSERT INTO ordering_event VALUES (43, 0, 'ORDER_PAID', 39, 1, 2000, 1, '2026-03-01 04:00:00.123456-05');
INSERT INTO ordering_event VALUES (46, 0, 'ORDER_CANCELLED', 39, 1, 2000, 2, '2026-03-01 04:00:00.123456-05');
INSERT INTO ordering_event VALUES (51, 9, 'ORDER_PLACED', 48, 1, 2000, 1, '2026-03-01 04:00:00.123456-05');
INSERT INTO ordering_event VALUES (53, -12, 'USER_CHANGED', 1, 1, 0, 0, '2026-03-01 04:00:00.123456-05');
INSERT INTO ordering_event VALUES (55, 2, 'PRODUCT_ADDED', 54, 0, 0, 0, '2026-03-01 04:00:00.123456-05');
INSERT INTO ordering_event VALUES (58, 4, 'OPTION_ADDED', 56, 0, 9, 0, '2026-03-01 04:00:00.123456-05');
INSERT INTO ordering_event VALUES (61, 7, 'OPTION_ADDED', 59, 0, 9, 0, '2026-03-01 04:00:00.123456-05');
INSERT INTO ordering_event VALUES (62, 4, 'STOCK_ADJUSTED', 56, 0, 0, 0, '2026-03-01 04:00:00.123456-05');
INSERT INTO ordering_event VALUES (63, 7, 'STOCK_ADJUSTED', 59, 0, 0, 0, '2026-03-01 04:00:00.123456-05');
INSERT INTO ordering_event VALUES (68, 12, 'ORDER_PLACED', 64, 1, 1050, 1, '2026-03-01 04:00:00.123456-05');
INSERT INTO ordering_event VALUES (74, 5, 'ORDER_PLACED', 70, 1, 1030, 1, '2026-03-01 04:00:00.123456-05');
INSERT INTO ordering_event VALUES (76, 5, 'ORDER_PAID', 70, 1, 1030, 2, '2026-03-01 04:00:00.123456-05');
INSERT INTO ordering_event VALUES (79, 5, 'ORDER_REFUNDED', 70, 1, 70, 3, '2026-03-01 04:00:00.123456-05');
INSERT INTO ordering_event_bucket VALUES (20012, 11, 0, '1969-12-31 19:00:00-05', '2026-03-01 04:00:00.123456-05');
INSERT INTO ordering_event_bucket VALUES (20004, 3, 0, '1969-12-31 19:00:00-05', '2026-03-01 04:00:00.123456-05');
INSERT INTO ordering_event_bucket VALUES (20007, 6, 0, '1969-12-31 19:00:00-05', '2026-03-01 04:00:00.123456-05');
INSERT INTO ordering_event_bucket VALUES (20001, 0, 2, '1969-12-31 19:00:00-05', '2026-03-01 04:00:00.123456-05');
INSERT INTO ordering_event_bucket VALUES (20002, 1, 2, '1969-12-31 19:00:00-05', '2026-03-01 04:00:00.123456-05');
INSERT INTO ordering_event_bucket VALUES (20003, 2, 2, '1969-12-31 19:00:00-05', '2026-03-01 04:00:00.123456-05');
INSERT INTO ordering_event_bucket VALUES (20005, 4, 2, '1969-12-31 19:00:00-05', '2026-03-01 04:00:00.123456-05');
INSERT INTO ordering_event_bucket VALUES (20006, 5, 2, '1969-12-31 19:00:00-05', '2026-03-01 04:00:00.123456-05');
INSERT INTO ordering_event_bucket VALUES (20008, 7, 2, '1969-12-31 19:00:00-05', '2026-03-01 04:00:00.123456-05');
INSERT INTO ordering_event_bucket VALUES (20009, 8, 2, '1969-12-31 19:00:00-05', '2026-03-01 04:00:00.123456-05');
INSERT INTO ordering_event_bucket VALUES (20010, 9, 2, '1969-12-31 19:00:00-05', '2026-03-01 04:00:00.123456-05');
INSERT INTO ordering_event_bucket VALUES (20011, 10, 2, '1969-12-31 19:00:00-05', '2026-03-01 04:00:00.123456-05');
INSERT INTO ordering_event_bucket VALUES (20013, 12, 2, '1969-12-31 19:00:00-05', '2026-03-01 04:00:00.123456-05');
INSERT INTO ordering_event_delay VALUES (20024, -107, 15, 1, 'java.lang.IllegalStateException: 김민준 😀 \ O''Neil; -- 5%', '2026-03-01 04:00:01.123456-05', '2026-03-01 04:00:00.123456-05');
INSERT INTO ordering_event_delay VALUES (20014, -148, 19, 1, 'java.lang.IllegalStateException: 김민준 😀 \ O''Neil; -- 5%', '2026-03-01 04:00:01.123456-05', '2026-03-01 04:00:00.123456-05');
INSERT INTO ordering_event_delay VALUES (20016, -165, 21, 1, 'java.lang.IllegalStateException: 김민준 😀 \ O''Neil; -- 5%', '2026-03-01 04:00:01.123456-05', '2026-03-01 04:00:00.123456-05');
INSERT INTO ordering_event_delay VALUES (20027, -434, 55, 1, 'java.lang.IllegalStateException: 김민준 😀 \ O''Neil; -- 5%', '2026-03-01 04:00:01.123456-05', '2026-03-01 04:00:00.123456-05');
INSERT INTO ordering_event_delay VALUES (20028, -451, 58, 1, 'java.lang.IllegalStateException: 김민준 😀 \ O''Neil; -- 5%', '2026-03-01 04:00:01.123456-05', '2026-03-01 04:00:00.123456-05');
INSERT INTO ordering_event_delay VALUES (20018, -475, 61, 1, 'java.lang.IllegalStateException: 김민준 😀 \ O''Neil; -- 5%', '2026-03-01 04:00:01.123456-05', '2026-03-01 04:00:00.123456-05');
INSERT INTO ordering_event_delay VALUES (20019, -66, 9, 1, 'java.lang.IllegalStateException: 김민준 😀 \ O''Neil; -- 5%', '2026-03-01 04:00:01.123456-05', '2026-03-01 04:00:00.123456-05');
INSERT INTO ordering_event_delay VALUES (20022, -83, 12, 1, 'java.lang.IllegalStateException: 김민준 😀 \ O''Neil; -- 5%', '2026-03-01 04:00:01.123456-05', '2026-03-01 04:00:00.123456-05');
INSERT INTO ordering_event_delay VALUES (20026, -9, 3, 1, 'java.lang.IllegalStateException: 김민준 😀 \ O''Neil; -- 5%', '2026-03-01 04:00:01.123456-05', '2026-03-01 04:00:00.123456-05');
INSERT INTO ordering_event_delay VALUES (20020, 22, 27, 1, 'java.lang.IllegalStateException: 김민준 😀 \ O''Neil; -- 5%', '2026-03-01 04:00:01.123456-05', '2026-03-01 04:00:00.123456-05');
INSERT INTO ordering_event_delay VALUES (20017, 33, 36, 1, 'java.lang.IllegalStateException: 김민준 😀 \ O''Neil; -- 5%', '2026-03-01 04:00:01.123456-05', '2026-03-01 04:00:00.123456-05');
INSERT INTO ordering_event_delay VALUES (20025, 39, 43, 1, 'java.lang.IllegalStateException: 김민준 😀 \ O''Neil; -- 5%', '2026-03-01 04:00:01.123456-05', '2026-03-01 04:00:00.123456-05');
INSERT INTO ordering_event_delay VALUES (20021, 48, 51, 1, 'java.lang.IllegalStateException: 김민준 😀 \ O''Neil; -- 5%', '2026-03-01 04:00:01.123456-05', '2026-03-01 04:00:00.123456-05');
INSERT INTO ordering_event_delay VALUES (20023, 64, 68, 1, 'java.lang.IllegalStateException: 김민준 😀 \ O''Neil; -- 5%', '2026-03-01 04:00:01.123456-05', '2026-03-01 04:00:00.123456-05');
INSERT INTO ordering_event_delay VALUES (20015, 70, 74, 1, 'java.lang.IllegalStateException: 김민준 😀 \ O''Neil; -- 5%', '2026-03-01 04:00:01.123456-05', '2026-03-01 04:00:00.123456-05');
INSERT INTO ordering_stock_adjustment VALUES (11, 10, 100, '2026-03-01 04:00:00.123456-05');
INSERT INTO ordering_stock_adjustment VALUES (14, 13, 50, '2026-03-01 04:00:00.123456-05');
INSERT INTO ordering_stock_adjustment VALUES (16, 13, -5, '2026-03-01 04:00:00.123456-05');
INSERT INTO ordering_stock_adjustment VALUES (57, 56, 9, '2026-03-01 04:00:00.123456-05');
INSERT INTO ordering_stock_adjustment VALUES (60, 59, 9, '2026-03-01 04:00:00.123456-05');
INSERT INTO ordering_sales VALUES (28, '8:4', '2026-03-01 04:00:00-05');
INSERT INTO ordering_sales VALUES (32, '8:-1', '2026-03-01 04:00:00-05');
INSERT INTO ordering_sales VALUES (37, '8:2', '2026-03-01 04:00:00-05');
INSERT INTO ordering_sales VALUES (44, '8:2', '2026-03-01 04:00:00-05');
INSERT INTO ordering_sales VALUES (47, '8:-2', '2026-03-01 04:00:00-05');
INSERT INTO ordering_sales VALUES (52, '8:2', '2026-03-01 04:00:00-05');
INSERT INTO ordering_sales VALUES (69, '54:2', '2026-03-01 04:00:00-05');
INSERT INTO ordering_sales VALUES (75, '54:2', '2026-03-01 04:00:00-05');
INSERT INTO ordering_customer_limit VALUES (65, 1, 56, 8, 4, '2026-03-01 04:00:00.123456-05', '2026-03-01 04:00:00.123456-05');
INSERT INTO ordering_command_key VALUES (0, 'register', 'register', 'F2V/+3UsGU714YJqqdPiUdaffJmlht6r5m2sxZ81gI0', 1, '2026-03-01 04:00:00.123456-05');
INSERT INTO ordering_command_key VALUES (1, 'top-up', 'top-up', 'f/dPqYzaxuNvpTgj1j/xM89WSDHxy4hMAp1uv3X6zzM', 1, '2026-03-01 04:00:00.123456-05');
INSERT INTO ordering_command_key VALUES (1, 'withdraw', 'withdraw', '/f3Cz3fG9YpcSYRT/Fo6LzHO3zoq46FqVnqyaoQQQfQ', 1, '2026-03-01 04:00:00.123456-05');
INSERT INTO ordering_command_key VALUES (0, 'add-product', 'add', '8+Nrc/p0vpCrl/klcakueVp9sAnlvQXTduebbkl3JmI', 8, '2026-03-01 04:00:00.123456-05');
INSERT INTO ordering_command_key VALUES (0, 'adjust-stock', 'fewer', 'dmBKv9LYppZ3McI8DuUiDvKL7DG4rkLcU41888hA/5k', 13, '2026-03-01 04:00:00.123456-05');
INSERT INTO ordering_command_key VALUES (0, 'create-coupon', 'coupon', 'ftSUCowaNHtk810CJr6Jcxc4IGJUtEIwCC7hcinxVeg', 18, '2026-03-01 04:00:00.123456-05');
INSERT INTO ordering_command_key VALUES (1, 'issue', 'issue', 'eKTBGMnIBtV6hTFL2V2Q5WOyp1CjfTNao0uFDcGEMA0', 20, '2026-03-01 04:00:00.123456-05');
INSERT INTO ordering_command_key VALUES (1, 'order', 'paid', 'fKfXOGoXsR4WUGQc0F9je7KoUxRRlfoQmILOirS6F9M', 22, '2026-03-01 04:00:00.123456-05');
INSERT INTO ordering_command_key VALUES (0, 'refund', 'refund', 'ZK7laso194LZ/cq2aFR1ZFXQZNAOG6KiKXoddbMF4uE', 29, '2026-03-01 04:00:00.123456-05');
INSERT INTO ordering_command_key VALUES (1, 'order', 'card', 'gaqInjYZD3dwoMrXmooDjDPQyWNqRUYXTqeulUFEGJQ', 33, '2026-03-01 04:00:00.123456-05');
INSERT INTO ordering_command_key VALUES (0, 'confirm', 'card-7', 'mSZMGSVRE81PqaPOEvR+r6XIG0//JjuIAI8ocbC9xI8', 33, '2026-03-01 04:00:00.123456-05');
INSERT INTO ordering_command_key VALUES (1, 'order', 'regret', '0yLJ0onX+4zQoYv1P8cA/dBcSixCc0mIKOKLfojM9os', 39, '2026-03-01 04:00:00.123456-05');
INSERT INTO ordering_command_key VALUES (0, 'cancel', 'cancel', 'usntLNhSLxyYpXIdgUBVpk48sVViuBinJcpHMNkSCTY', 39, '2026-03-01 04:00:00.123456-05');
INSERT INTO ordering_command_key VALUES (1, 'order', 'waiting', 'o7iqhwl34P+Jwu0qKfDTOLFUemd3QBeh+kFEN+OrA0U', 48, '2026-03-01 04:00:00.123456-05');
INSERT INTO ordering_command_key VALUES (0, 'add-product', 'shoe', 'SP/69cBDCZLPLB43AE4gLrsr6WiVgfI4g0QTbZYQNz8', 54, '2026-03-01 04:00:00.123456-05');
INSERT INTO ordering_command_key VALUES (1, 'order', 'fee', 'wUDg+3vNJtrbfu6jjKsBiLtAB6rMDGM1LJXKQFUUv9w', 64, '2026-03-01 04:00:00.123456-05');
INSERT INTO ordering_command_key VALUES (1, 'order', 'parts', 'l3ktJfvRNWI/GJLoHwzOmo1+f0JZ2oM7wcj0H1bi/eY', 70, '2026-03-01 04:00:00.123456-05');
INSERT INTO ordering_command_key VALUES (0, 'confirm', 'card-8', 'hTXmXt51x+hMtaQD7/aWs7hOBmWSq7/locHy9+A9r9o', 70, '2026-03-01 04:00:00.123456-05');
INSERT INTO ordering_command_key VALUES (0, 'refund money', 'money', 'mSuk9kBqL0P2fiKprAKIkvHkkxrLByGJRoWpC+uC8Rg', 77, '2026-03-01 04:00:00.123456-05');
INSERT INTO ordering_commit_marker VALUES (10006, 2, '2026-12-22 20:51:22.566707-05');
INSERT INTO ordering_commit_marker VALUES (10007, 2, '2026-12-22 20:51:22.580793-05');
INSERT INTO ordering_commit_marker VALUES (10008, 2, '2026-12-22 20:51:22.600549-05');
INSERT INTO ordering_commit_marker VALUES (10001, 3, '2026-12-22 20:51:22.611733-05');
INSERT INTO ordering_commit_marker VALUES (10002, 3, '2026-12-22 20:51:22.650014-05');
INSERT INTO ordering_commit_marker VALUES (10003, 3, '2026-12-22 20:51:22.674733-05');
INSERT INTO ordering_commit_marker VALUES (10004, 3, '2026-12-22 20:51:22.707428-05');
INSERT INTO ordering_commit_marker VALUES (10005, 3, '2026-12-22 20:51:22.740398-05');
INSERT INTO ordering_commit_marker VALUES (30004, 0, '2026-12-22 20:51:22.859479-05');
INSERT INTO ordering_commit_marker VALUES (30005, 0, '2026-12-22 20:51:22.859479-05');
INSERT INTO ordering_commit_marker VALUES (30006, 0, '2026-12-22 20:51:22.85948-05');
INSERT INTO ordering_commit_marker VALUES (30007, 0, '2026-12-22 20:51:22.85948-05');
INSERT INTO ordering_commit_marker VALUES (30008, 0, '2026-12-22 20:51:22.859481-05');
INSERT INTO ordering_commit_marker VALUES (30001, 1, '2026-12-22 20:51:22.867124-05');
INSERT INTO ordering_commit_marker VALUES (30002, 1, '2026-12-22 20:51:22.951957-05');
INSERT INTO ordering_commit_marker VALUES (30003, 1, '2026-12-22 20:51:22.965991-05');
INSERT INTO ordering_id_block VALUES (1);
INSERT INTO ordering_id_block VALUES (2);
INSERT INTO ordering_id_block VALUES (3);
INSERT INTO ordering_id_block VALUES (4);
ALTER TABLE ordering_id_block ALTER COLUMN id RESTART WITH 100;
