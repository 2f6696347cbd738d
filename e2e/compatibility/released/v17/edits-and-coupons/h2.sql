-- The tables of the shop model, with the additions of the ordering engine.
-- ordering_ stands for the table prefix. With Flyway, set it in placeholders.prefix.
-- H2 commits each DDL statement immediately, so each one can be run again.
-- Checks use CASE, because H2 2.4 cannot evaluate IN lists after the session that created the table has ended.

CREATE TABLE IF NOT EXISTS ordering_user (
  id BIGINT NOT NULL,
  name VARCHAR(255) NOT NULL,
  email VARCHAR(255),
  external_id VARCHAR(255),
  created_at TIMESTAMP(6) WITH TIME ZONE NOT NULL,
  modified_at TIMESTAMP(6) WITH TIME ZONE NOT NULL,
  CONSTRAINT ordering_user_pk PRIMARY KEY (id),
  CONSTRAINT ordering_user_external_id_key UNIQUE (external_id)
);

CREATE TABLE IF NOT EXISTS ordering_balance (
  id BIGINT NOT NULL,
  user_id BIGINT NOT NULL,
  balance BIGINT NOT NULL,
  created_at TIMESTAMP(6) WITH TIME ZONE NOT NULL,
  modified_at TIMESTAMP(6) WITH TIME ZONE NOT NULL,
  CONSTRAINT ordering_balance_pk PRIMARY KEY (id),
  CONSTRAINT ordering_balance_user_id_key UNIQUE (user_id),
  CONSTRAINT ordering_balance_user_id_fk FOREIGN KEY (user_id) REFERENCES ordering_user (id),
  CONSTRAINT ordering_balance_balance_check CHECK (balance >= 0)
);

CREATE TABLE IF NOT EXISTS ordering_coupon (
  id BIGINT NOT NULL,
  discount_price BIGINT NOT NULL,
  quantity BIGINT NOT NULL,
  opening_quantity BIGINT NOT NULL,
  validity_micros BIGINT NOT NULL,
  issue_from TIMESTAMP(6) WITH TIME ZONE,
  issue_until TIMESTAMP(6) WITH TIME ZONE,
  external_id VARCHAR(255),
  created_at TIMESTAMP(6) WITH TIME ZONE NOT NULL,
  modified_at TIMESTAMP(6) WITH TIME ZONE NOT NULL,
  CONSTRAINT ordering_coupon_pk PRIMARY KEY (id),
  CONSTRAINT ordering_coupon_external_id_key UNIQUE (external_id),
  CONSTRAINT ordering_coupon_discount_price_check CHECK (discount_price >= 0),
  CONSTRAINT ordering_coupon_quantity_check CHECK (quantity >= 0 AND quantity <= opening_quantity)
);

CREATE INDEX IF NOT EXISTS ordering_coupon_created_at ON ordering_coupon (created_at, id);

CREATE TABLE IF NOT EXISTS ordering_issued_coupon (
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
  CONSTRAINT ordering_issued_coupon_status_check CHECK (CASE status WHEN 'ISSUED' THEN TRUE WHEN 'USED' THEN TRUE ELSE FALSE END)
);

CREATE INDEX IF NOT EXISTS ordering_issued_coupon_created_at ON ordering_issued_coupon (user_id, created_at, id);

CREATE TABLE IF NOT EXISTS ordering_balance_history (
  id BIGINT NOT NULL,
  balance_id BIGINT NOT NULL,
  issued_coupon_id BIGINT,
  amount BIGINT NOT NULL,
  transaction_type VARCHAR(20) NOT NULL,
  created_at TIMESTAMP(6) WITH TIME ZONE NOT NULL,
  CONSTRAINT ordering_balance_history_pk PRIMARY KEY (id),
  CONSTRAINT ordering_balance_history_balance_id_fk FOREIGN KEY (balance_id) REFERENCES ordering_balance (id),
  CONSTRAINT ordering_balance_history_issued_coupon_id_fk FOREIGN KEY (issued_coupon_id) REFERENCES ordering_issued_coupon (id),
  CONSTRAINT ordering_balance_history_transaction_type_check CHECK (CASE transaction_type WHEN 'TOP_UP' THEN TRUE WHEN 'USE' THEN TRUE WHEN 'REFUND' THEN TRUE WHEN 'WITHDRAWAL' THEN TRUE ELSE FALSE END)
);

CREATE INDEX IF NOT EXISTS ordering_balance_history_created_at ON ordering_balance_history (balance_id, created_at, id);

CREATE TABLE IF NOT EXISTS ordering_product (
  id BIGINT NOT NULL,
  brand VARCHAR(255) NOT NULL,
  name VARCHAR(255) NOT NULL,
  external_id VARCHAR(255),
  created_at TIMESTAMP(6) WITH TIME ZONE NOT NULL,
  modified_at TIMESTAMP(6) WITH TIME ZONE NOT NULL,
  CONSTRAINT ordering_product_pk PRIMARY KEY (id),
  CONSTRAINT ordering_product_external_id_key UNIQUE (external_id)
);

CREATE INDEX IF NOT EXISTS ordering_product_created_at ON ordering_product (created_at, id);

CREATE TABLE IF NOT EXISTS ordering_product_details (
  id BIGINT NOT NULL,
  product_id BIGINT NOT NULL,
  option_value VARCHAR(255) NOT NULL,
  price BIGINT NOT NULL,
  stock BIGINT NOT NULL,
  on_sale BOOLEAN NOT NULL,
  external_id VARCHAR(255),
  created_at TIMESTAMP(6) WITH TIME ZONE NOT NULL,
  modified_at TIMESTAMP(6) WITH TIME ZONE NOT NULL,
  CONSTRAINT ordering_product_details_pk PRIMARY KEY (id),
  CONSTRAINT ordering_product_details_external_id_key UNIQUE (external_id),
  CONSTRAINT ordering_product_details_product_id_fk FOREIGN KEY (product_id) REFERENCES ordering_product (id),
  CONSTRAINT ordering_product_details_price_check CHECK (price >= 0),
  CONSTRAINT ordering_product_details_stock_check CHECK (stock >= 0)
);

CREATE INDEX IF NOT EXISTS ordering_product_details_product_id ON ordering_product_details (product_id, id);

CREATE TABLE IF NOT EXISTS ordering_order (
  id BIGINT NOT NULL,
  user_id BIGINT NOT NULL,
  issued_coupon_id BIGINT,
  order_date TIMESTAMP(6) WITH TIME ZONE NOT NULL,
  status VARCHAR(20) NOT NULL,
  total_amount BIGINT NOT NULL,
  discount_amount BIGINT NOT NULL,
  payment_amount BIGINT NOT NULL,
  external_id VARCHAR(255),
  expires_at TIMESTAMP(6) WITH TIME ZONE,
  version BIGINT NOT NULL,
  created_at TIMESTAMP(6) WITH TIME ZONE NOT NULL,
  modified_at TIMESTAMP(6) WITH TIME ZONE NOT NULL,
  CONSTRAINT ordering_order_pk PRIMARY KEY (id),
  CONSTRAINT ordering_order_external_id_key UNIQUE (external_id),
  CONSTRAINT ordering_order_user_id_fk FOREIGN KEY (user_id) REFERENCES ordering_user (id),
  CONSTRAINT ordering_order_issued_coupon_id_fk FOREIGN KEY (issued_coupon_id) REFERENCES ordering_issued_coupon (id),
  CONSTRAINT ordering_order_status_check CHECK (CASE status WHEN 'PLACED' THEN TRUE WHEN 'PAID' THEN TRUE WHEN 'CANCELLED' THEN TRUE ELSE FALSE END),
  CONSTRAINT ordering_order_amount_check CHECK (discount_amount >= 0 AND payment_amount >= 0 AND total_amount = discount_amount + payment_amount)
);

CREATE INDEX IF NOT EXISTS ordering_order_created_at ON ordering_order (user_id, created_at, id);

CREATE INDEX IF NOT EXISTS ordering_order_status ON ordering_order (status, created_at, id);

CREATE INDEX IF NOT EXISTS ordering_order_expires_at ON ordering_order (status, expires_at, id);

CREATE TABLE IF NOT EXISTS ordering_order_item (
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

CREATE INDEX IF NOT EXISTS ordering_order_item_order_id ON ordering_order_item (order_id, id);

CREATE TABLE IF NOT EXISTS ordering_payment (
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
  CONSTRAINT ordering_payment_status_check CHECK (CASE status WHEN 'PENDING' THEN TRUE WHEN 'PAID' THEN TRUE WHEN 'CANCELLED' THEN TRUE WHEN 'PARTLY_REFUNDED' THEN TRUE WHEN 'REFUNDED' THEN TRUE ELSE FALSE END),
  CONSTRAINT ordering_payment_amount_check CHECK (amount >= 0)
);

CREATE TABLE IF NOT EXISTS ordering_refund (
  id BIGINT NOT NULL,
  order_id BIGINT NOT NULL,
  amount BIGINT NOT NULL,
  created_at TIMESTAMP(6) WITH TIME ZONE NOT NULL,
  CONSTRAINT ordering_refund_pk PRIMARY KEY (id),
  CONSTRAINT ordering_refund_order_id_fk FOREIGN KEY (order_id) REFERENCES ordering_order (id),
  CONSTRAINT ordering_refund_amount_check CHECK (amount >= 0)
);

CREATE TABLE IF NOT EXISTS ordering_event (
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

CREATE INDEX IF NOT EXISTS ordering_event_bucket_subject_id ON ordering_event (bucket, subject_id, version, id);

CREATE TABLE IF NOT EXISTS ordering_event_bucket (
  id BIGINT NOT NULL,
  bucket BIGINT NOT NULL,
  version BIGINT NOT NULL,
  leased_until TIMESTAMP(6) WITH TIME ZONE NOT NULL,
  created_at TIMESTAMP(6) WITH TIME ZONE NOT NULL,
  CONSTRAINT ordering_event_bucket_pk PRIMARY KEY (id),
  CONSTRAINT ordering_event_bucket_bucket_key UNIQUE (bucket)
);

CREATE TABLE IF NOT EXISTS ordering_event_delay (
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

CREATE INDEX IF NOT EXISTS ordering_event_delay_retry_at ON ordering_event_delay (retry_at, id);

CREATE INDEX IF NOT EXISTS ordering_event_delay_created_at ON ordering_event_delay (created_at, id);

CREATE TABLE IF NOT EXISTS ordering_stock_adjustment (
  id BIGINT NOT NULL,
  product_detail_id BIGINT NOT NULL,
  units BIGINT NOT NULL,
  created_at TIMESTAMP(6) WITH TIME ZONE NOT NULL,
  CONSTRAINT ordering_stock_adjustment_pk PRIMARY KEY (id),
  CONSTRAINT ordering_stock_adjustment_product_detail_id_fk FOREIGN KEY (product_detail_id) REFERENCES ordering_product_details (id)
);

-- Units sold per product in one hour. An hour can have several rows, which add up.

CREATE TABLE IF NOT EXISTS ordering_sales (
  id BIGINT NOT NULL,
  units VARCHAR(255) NOT NULL,
  created_at TIMESTAMP(6) WITH TIME ZONE NOT NULL,
  CONSTRAINT ordering_sales_pk PRIMARY KEY (id)
);

CREATE INDEX IF NOT EXISTS ordering_sales_created_at ON ordering_sales (created_at);

-- content is the SHA-256 hash of the command, in Base64.

CREATE TABLE IF NOT EXISTS ordering_command_key (
  scope BIGINT NOT NULL,
  command VARCHAR(20) NOT NULL,
  idempotency_key VARCHAR(255) NOT NULL,
  content VARCHAR(43) NOT NULL,
  result_id BIGINT NOT NULL,
  created_at TIMESTAMP(6) WITH TIME ZONE NOT NULL,
  CONSTRAINT ordering_command_key_pk PRIMARY KEY (scope, command, idempotency_key)
);

CREATE INDEX IF NOT EXISTS ordering_command_key_created_at ON ordering_command_key (created_at);

-- One row for each concurrent transaction of an engine. It shows whether a commit took effect if the response was lost.

CREATE TABLE IF NOT EXISTS ordering_commit_marker (
  id BIGINT NOT NULL,
  transaction_number BIGINT NOT NULL,
  used_at TIMESTAMP(6) WITH TIME ZONE NOT NULL,
  CONSTRAINT ordering_commit_marker_pk PRIMARY KEY (id)
);

-- Each row reserves 10,000 ids, for all tables. Transactions do not wait for each other here.

CREATE TABLE IF NOT EXISTS ordering_id_block (
  id BIGINT GENERATED BY DEFAULT AS IDENTITY NOT NULL,
  CONSTRAINT ordering_id_block_pk PRIMARY KEY (id)
);

CREATE TABLE IF NOT EXISTS ordering_schema_version (
  version INTEGER NOT NULL,
  installed_at TIMESTAMP(6) WITH TIME ZONE NOT NULL,
  CONSTRAINT ordering_schema_version_pk PRIMARY KEY (version)
);

INSERT INTO ordering_schema_version (version, installed_at)
SELECT 1, CURRENT_TIMESTAMP WHERE NOT EXISTS (SELECT 1 FROM ordering_schema_version WHERE version = 1);
-- Terms and names of coupons, limits for customers, names in orders, shipments, and the orders of balance entries.
-- Quick on tables of any size: no row is rewritten. The negative version tells older processes that they can go on.

ALTER TABLE ordering_coupon ADD COLUMN IF NOT EXISTS name VARCHAR(255);
ALTER TABLE ordering_coupon ADD COLUMN IF NOT EXISTS percent BIGINT DEFAULT 0 NOT NULL;
ALTER TABLE ordering_coupon ADD COLUMN IF NOT EXISTS highest_discount BIGINT;
ALTER TABLE ordering_coupon ADD COLUMN IF NOT EXISTS minimum_order BIGINT DEFAULT 0 NOT NULL;
ALTER TABLE ordering_coupon ADD COLUMN IF NOT EXISTS usable_until TIMESTAMP(6) WITH TIME ZONE;

ALTER TABLE ordering_product_details ADD COLUMN IF NOT EXISTS item_name VARCHAR(800);
ALTER TABLE ordering_product_details ADD COLUMN IF NOT EXISTS per_customer BIGINT;
ALTER TABLE ordering_product_details ADD COLUMN IF NOT EXISTS on_limited_sale BOOLEAN DEFAULT FALSE NOT NULL;

ALTER TABLE ordering_order ADD COLUMN IF NOT EXISTS shipped_at TIMESTAMP(6) WITH TIME ZONE;

ALTER TABLE ordering_order_item ADD COLUMN IF NOT EXISTS name VARCHAR(800);
ALTER TABLE ordering_order_item ADD COLUMN IF NOT EXISTS customer_limit_id BIGINT;

ALTER TABLE ordering_balance_history ADD COLUMN IF NOT EXISTS order_id BIGINT;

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
);

INSERT INTO ordering_schema_version (version, installed_at)
SELECT -2, CURRENT_TIMESTAMP WHERE NOT EXISTS (SELECT 1 FROM ordering_schema_version WHERE version = -2);
-- Fees, charges, orders that are paid in two parts, refunds without units, and money to return outside the engine.
-- H2 copies a table for each new column, before the shop opens. The negative version tells older processes that they can go on.
-- But they must not change an order that has any of this. Only newer ones keep its money_version equal to its version,
-- and its expires_at lies 1,000 years later, where older ones do not find it.

ALTER TABLE ordering_order ADD COLUMN IF NOT EXISTS fee_amount BIGINT;
ALTER TABLE ordering_order ADD COLUMN IF NOT EXISTS balance_amount BIGINT;
ALTER TABLE ordering_order ADD COLUMN IF NOT EXISTS other_refunds BIGINT;
ALTER TABLE ordering_order ADD COLUMN IF NOT EXISTS money_version BIGINT;
ALTER TABLE ordering_order ADD CONSTRAINT IF NOT EXISTS ordering_order_money_version_check CHECK (money_version = version) NOCHECK;

ALTER TABLE ordering_order_item ADD COLUMN IF NOT EXISTS charge BIGINT;

ALTER TABLE ordering_refund ADD COLUMN IF NOT EXISTS balance_amount BIGINT;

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

CREATE INDEX IF NOT EXISTS ordering_repayment_done_at ON ordering_repayment (done_at, created_at, id);
CREATE INDEX IF NOT EXISTS ordering_repayment_order_id ON ordering_repayment (order_id, id);
CREATE INDEX IF NOT EXISTS ordering_repayment_reference ON ordering_repayment (reference, id);

INSERT INTO ordering_schema_version (version, installed_at)
SELECT -3, CURRENT_TIMESTAMP WHERE NOT EXISTS (SELECT 1 FROM ordering_schema_version WHERE version = -3);
-- Options that share one limit for each customer, and coupons whose end is being changed.
-- H2 copies the table for each new column, before the shop opens. The negative version tells older processes that they
-- can go on. They do not sell such options, because they look only at on_sale and on_limited_sale.

ALTER TABLE ordering_product_details ADD COLUMN IF NOT EXISTS on_shared_sale BOOLEAN DEFAULT FALSE NOT NULL;
ALTER TABLE ordering_product_details ADD COLUMN IF NOT EXISTS limit_option_id BIGINT;

ALTER TABLE ordering_coupon ADD COLUMN IF NOT EXISTS earlier_end TIMESTAMP(6) WITH TIME ZONE;

INSERT INTO ordering_schema_version (version, installed_at)
SELECT -4, CURRENT_TIMESTAMP WHERE NOT EXISTS (SELECT 1 FROM ordering_schema_version WHERE version = -4);
-- One form for all rows. Processes of older versions must be stopped first. What one of them still commits fails,
-- because it has no commit marker any more and cannot add one: these now tell the version that their process knows.
-- Each part can run again, also after a column that it needs is gone.

DELETE FROM ordering_commit_marker;
ALTER TABLE ordering_commit_marker ADD COLUMN IF NOT EXISTS version INTEGER DEFAULT 1 NOT NULL;
ALTER TABLE ordering_commit_marker ADD CONSTRAINT IF NOT EXISTS ordering_commit_marker_version_check CHECK (version >= 5);

ALTER TABLE ordering_product_details ADD COLUMN IF NOT EXISTS on_limited_sale BOOLEAN DEFAULT FALSE NOT NULL;
ALTER TABLE ordering_product_details ADD COLUMN IF NOT EXISTS on_shared_sale BOOLEAN DEFAULT FALSE NOT NULL;
UPDATE ordering_product_details SET on_sale = TRUE WHERE on_limited_sale OR on_shared_sale;
UPDATE ordering_product_details AS d
SET item_name = (
  SELECT CONCAT(
    CASE p.brand WHEN '' THEN '' ELSE CONCAT(p.brand, ' ') END,
    p.name,
    CASE d.option_value WHEN '' THEN '' ELSE CONCAT(', ', d.option_value) END)
  FROM ordering_product AS p
  WHERE p.id = d.product_id)
WHERE item_name IS NULL;
ALTER TABLE ordering_product_details DROP COLUMN IF EXISTS on_limited_sale;
ALTER TABLE ordering_product_details DROP COLUMN IF EXISTS on_shared_sale;

ALTER TABLE ordering_order ADD COLUMN IF NOT EXISTS money_version BIGINT;
UPDATE ordering_order SET expires_at = DATEADD(DAY, -365250, expires_at)
WHERE money_version IS NOT NULL AND DATEADD(DAY, -365250, expires_at) >= created_at;
ALTER TABLE ordering_order DROP CONSTRAINT IF EXISTS ordering_order_money_version_check;
ALTER TABLE ordering_order DROP COLUMN IF EXISTS money_version;

-- Delays without an event, and delays of subjects that the first version knew by their plain id.
DELETE FROM ordering_event_delay WHERE NOT EXISTS (SELECT 1 FROM ordering_event AS e WHERE e.id = event_id);
DELETE FROM ordering_event_delay WHERE subject_id < 0 AND -subject_id / 8 IN (
  SELECT w.subject_id FROM ordering_event_delay AS w JOIN ordering_event AS e ON e.id = w.event_id
  WHERE e.type NOT LIKE 'ORDER%');
UPDATE ordering_event_delay
SET subject_id = -MOD(subject_id, 1152921504606846976) * 8 - (
  SELECT CASE e.type
    WHEN 'USER_REGISTERED' THEN 1
    WHEN 'BALANCE_TOPPED_UP' THEN 1
    WHEN 'BALANCE_WITHDRAWN' THEN 1
    WHEN 'PRODUCT_ADDED' THEN 2
    WHEN 'COUPON_CREATED' THEN 4
    WHEN 'COUPON_ISSUED' THEN 5
    ELSE 3 END
  FROM ordering_event AS e
  WHERE e.id = event_id)
WHERE subject_id >= 0 AND (SELECT e.type FROM ordering_event AS e WHERE e.id = event_id) NOT LIKE 'ORDER%';
ALTER TABLE ordering_event_delay ADD COLUMN IF NOT EXISTS is_being_tried BOOLEAN DEFAULT FALSE NOT NULL;
UPDATE ordering_event_delay SET reason = SUBSTRING(reason FROM 21) WHERE reason LIKE 'trying again after: %';

UPDATE ordering_event SET bucket = bucket + 13 WHERE bucket < 0;

CREATE TABLE IF NOT EXISTS ordering_outside_payment (
  id BIGINT NOT NULL,
  order_id BIGINT NOT NULL,
  reference VARCHAR(255) NOT NULL,
  received BIGINT NOT NULL,
  is_refused BOOLEAN NOT NULL,
  created_at TIMESTAMP(6) WITH TIME ZONE NOT NULL,
  modified_at TIMESTAMP(6) WITH TIME ZONE NOT NULL,
  CONSTRAINT ordering_outside_payment_pk PRIMARY KEY (id),
  CONSTRAINT ordering_outside_payment_reference_key UNIQUE (reference),
  CONSTRAINT ordering_outside_payment_order_id_fk FOREIGN KEY (order_id) REFERENCES ordering_order (id),
  CONSTRAINT ordering_outside_payment_received_check CHECK (received >= 0)
);
CREATE INDEX IF NOT EXISTS ordering_outside_payment_order_id ON ordering_outside_payment (order_id, id);

ALTER TABLE ordering_order ADD COLUMN IF NOT EXISTS outside_amount BIGINT;
ALTER TABLE ordering_order ADD COLUMN IF NOT EXISTS is_shared BOOLEAN DEFAULT FALSE NOT NULL;
ALTER TABLE ordering_order ADD COLUMN IF NOT EXISTS accepted_at TIMESTAMP(6) WITH TIME ZONE;
ALTER TABLE ordering_order ADD COLUMN IF NOT EXISTS kept_amount BIGINT;
ALTER TABLE ordering_order ADD COLUMN IF NOT EXISTS chosen_balance_amount BIGINT;
ALTER TABLE ordering_repayment ADD COLUMN IF NOT EXISTS idempotency_key VARCHAR(36);
ALTER TABLE ordering_repayment ADD COLUMN IF NOT EXISTS movement VARCHAR(255);
ALTER TABLE ordering_repayment ADD COLUMN IF NOT EXISTS failed_at TIMESTAMP(6) WITH TIME ZONE;
ALTER TABLE ordering_repayment ADD COLUMN IF NOT EXISTS claimed_until TIMESTAMP(6) WITH TIME ZONE;

-- What was paid outside the engine. A reference that a copied shop has used for several orders belongs to the first.
INSERT INTO ordering_outside_payment (id, order_id, reference, received, is_refused, created_at, modified_at)
SELECT p.id, p.order_id,
  CASE WHEN EXISTS (
    SELECT 1 FROM ordering_command_key AS k
    WHERE k.scope = 0 AND k.command = 'confirm' AND k.idempotency_key = p.reference AND k.result_id = p.order_id)
    THEN p.reference ELSE CONCAT(LEFT(p.reference, 230), ' #', p.order_id) END,
  p.amount - COALESCE(o.balance_amount, 0), FALSE, COALESCE(p.paid_at, p.created_at), COALESCE(p.paid_at, p.created_at)
FROM ordering_payment AS p JOIN ordering_order AS o ON o.id = p.order_id
WHERE p.reference IS NOT NULL AND NOT EXISTS (SELECT 1 FROM ordering_outside_payment AS done WHERE done.id = p.id);

INSERT INTO ordering_outside_payment (id, order_id, reference, received, is_refused, created_at, modified_at)
SELECT p.id, p.order_id,
  CASE WHEN EXISTS (SELECT 1 FROM ordering_outside_payment AS other WHERE other.reference = p.reference)
    THEN CONCAT(LEFT(p.reference, 230), ' #', p.order_id) ELSE p.reference END,
  p.amount, TRUE, p.created_at, p.created_at
FROM ordering_repayment AS p
WHERE p.reason = 'UNUSABLE_PAYMENT' AND NOT EXISTS (SELECT 1 FROM ordering_outside_payment AS done WHERE done.id = p.id);

-- What the application has returned without the engine's list of repayments.
INSERT INTO ordering_repayment (id, order_id, reason, cause, reference, amount, done_at, created_at, modified_at)
SELECT back.id, back.order_id, back.reason, CONCAT('order ', back.order_id), back.reference, back.amount, back.at, back.at, back.at
FROM (
  SELECT p.id, p.order_id, p.reference, o.modified_at AS at,
    CASE o.status WHEN 'CANCELLED' THEN 'CANCELLATION' ELSE 'REFUND' END AS reason,
    CASE o.status WHEN 'CANCELLED' THEN p.amount - COALESCE(o.balance_amount, 0) ELSE COALESCE(f.amount, 0) END
      - COALESCE(r.amount, 0) AS amount
  FROM ordering_payment AS p
    JOIN ordering_order AS o ON o.id = p.order_id
    LEFT JOIN (
      SELECT order_id, SUM(amount - COALESCE(balance_amount, 0)) AS amount FROM ordering_refund GROUP BY order_id
    ) AS f ON f.order_id = p.order_id
    LEFT JOIN (
      SELECT order_id, SUM(amount) AS amount FROM ordering_repayment
      WHERE reason <> 'UNUSABLE_PAYMENT' GROUP BY order_id
    ) AS r ON r.order_id = p.order_id
  WHERE p.reference IS NOT NULL
) AS back
WHERE back.amount > 0;

DELETE FROM ordering_command_key WHERE command = 'confirm';

ALTER TABLE ordering_balance_history ADD COLUMN IF NOT EXISTS reason VARCHAR(255);
ALTER TABLE ordering_product_details ADD COLUMN IF NOT EXISTS counted_at TIMESTAMP(6) WITH TIME ZONE;
ALTER TABLE ordering_stock_adjustment ADD COLUMN IF NOT EXISTS order_id BIGINT;
ALTER TABLE ordering_stock_adjustment ADD COLUMN IF NOT EXISTS reason VARCHAR(255);
CREATE INDEX IF NOT EXISTS ordering_stock_adjustment_created_at ON ordering_stock_adjustment (product_detail_id, created_at, id);
CREATE INDEX IF NOT EXISTS ordering_order_item_created_at ON ordering_order_item (product_detail_id, created_at, id);
-- What came back into stock before the table told it.
INSERT INTO ordering_stock_adjustment (id, product_detail_id, units, created_at, order_id)
SELECT i.id, i.product_detail_id,
  i.restocked + CASE o.status WHEN 'CANCELLED' THEN i.quantity - i.refunded ELSE 0 END,
  DATEADD(MICROSECOND, 1, CASE o.status WHEN 'CANCELLED' THEN o.modified_at ELSE i.modified_at END), o.id
FROM ordering_order_item AS i JOIN ordering_order AS o ON o.id = i.order_id
WHERE (i.restocked > 0 OR (o.status = 'CANCELLED' AND i.quantity > i.refunded))
  AND NOT EXISTS (SELECT 1 FROM ordering_stock_adjustment AS done WHERE done.id = i.id);

INSERT INTO ordering_schema_version (version, installed_at)
SELECT 5, CURRENT_TIMESTAMP WHERE NOT EXISTS (SELECT 1 FROM ordering_schema_version WHERE version = 5);
-- The payment ledger, settings of the whole shop, reasons, shortages, and the indexes of the order query.
-- It only adds, so processes of version 5 keep running.
-- H2 copies each table that gets a column.

CREATE TABLE IF NOT EXISTS ordering_setting (
  id BIGINT NOT NULL,
  name VARCHAR(255) NOT NULL,
  created_at TIMESTAMP(6) WITH TIME ZONE NOT NULL,
  CONSTRAINT ordering_setting_pk PRIMARY KEY (id)
);

ALTER TABLE ordering_order ADD COLUMN IF NOT EXISTS deducted_amount BIGINT;
ALTER TABLE ordering_order ADD COLUMN IF NOT EXISTS settled_amount BIGINT;
ALTER TABLE ordering_order ADD COLUMN IF NOT EXISTS coupon_id BIGINT;
ALTER TABLE ordering_order ADD COLUMN IF NOT EXISTS is_expired BOOLEAN DEFAULT FALSE NOT NULL;

ALTER TABLE ordering_refund ADD COLUMN IF NOT EXISTS deducted_amount BIGINT;
ALTER TABLE ordering_refund ADD COLUMN IF NOT EXISTS released_amount BIGINT;

ALTER TABLE ordering_repayment ADD COLUMN IF NOT EXISTS kind VARCHAR(20);
ALTER TABLE ordering_repayment ADD COLUMN IF NOT EXISTS matched_amount BIGINT;
ALTER TABLE ordering_repayment ADD COLUMN IF NOT EXISTS attempts BIGINT;
ALTER TABLE ordering_repayment ADD COLUMN IF NOT EXISTS attempted_at TIMESTAMP(6) WITH TIME ZONE;
ALTER TABLE ordering_repayment ADD COLUMN IF NOT EXISTS retry_at TIMESTAMP(6) WITH TIME ZONE;
ALTER TABLE ordering_repayment ADD COLUMN IF NOT EXISTS last_error VARCHAR(255);

ALTER TABLE ordering_product_details ADD COLUMN IF NOT EXISTS shortage BIGINT;

ALTER TABLE ordering_event ADD COLUMN IF NOT EXISTS subtype VARCHAR(40);

CREATE TABLE IF NOT EXISTS ordering_order_reason (
  id BIGINT NOT NULL,
  order_id BIGINT NOT NULL,
  version BIGINT NOT NULL,
  kind VARCHAR(20) NOT NULL,
  reason VARCHAR(255) NOT NULL,
  created_at TIMESTAMP(6) WITH TIME ZONE NOT NULL,
  CONSTRAINT ordering_order_reason_pk PRIMARY KEY (id),
  CONSTRAINT ordering_order_reason_order_id_fk FOREIGN KEY (order_id) REFERENCES ordering_order (id)
);
CREATE INDEX IF NOT EXISTS ordering_order_reason_order_id ON ordering_order_reason (order_id, id);

CREATE INDEX IF NOT EXISTS ordering_order_unshipped ON ordering_order (status, shipped_at, created_at, id);

CREATE INDEX IF NOT EXISTS ordering_order_coupon_id ON ordering_order (coupon_id, created_at, id);

CREATE INDEX IF NOT EXISTS ordering_issued_coupon_holders ON ordering_issued_coupon (coupon_id, created_at, id);

INSERT INTO ordering_schema_version (version, installed_at)
SELECT -6, CURRENT_TIMESTAMP WHERE NOT EXISTS (SELECT 1 FROM ordering_schema_version WHERE version = -6);
-- Open payments, shipments, the application's own discounts, the details of refunds, order histories and reports.
-- It only adds, so processes of version 6 keep running.

ALTER TABLE ordering_order ADD COLUMN IF NOT EXISTS own_discount BIGINT;
ALTER TABLE ordering_order ADD COLUMN IF NOT EXISTS open_payments BIGINT;

ALTER TABLE ordering_order_item ADD COLUMN IF NOT EXISTS own_discount BIGINT;
ALTER TABLE ordering_order_item ADD COLUMN IF NOT EXISTS shipped BIGINT;
ALTER TABLE ordering_order_item ADD COLUMN IF NOT EXISTS returned BIGINT;

ALTER TABLE ordering_refund ADD COLUMN IF NOT EXISTS returned_amount BIGINT;
ALTER TABLE ordering_refund ADD COLUMN IF NOT EXISTS units BIGINT;

ALTER TABLE ordering_product_details ADD COLUMN IF NOT EXISTS count_version BIGINT;

ALTER TABLE ordering_stock_adjustment ADD COLUMN IF NOT EXISTS shelf_units BIGINT;

CREATE TABLE IF NOT EXISTS ordering_open_payment (
  id BIGINT NOT NULL,
  order_id BIGINT NOT NULL,
  reference VARCHAR(255) NOT NULL,
  check_at TIMESTAMP(6) WITH TIME ZONE,
  created_at TIMESTAMP(6) WITH TIME ZONE NOT NULL,
  modified_at TIMESTAMP(6) WITH TIME ZONE NOT NULL,
  CONSTRAINT ordering_open_payment_pk PRIMARY KEY (id),
  CONSTRAINT ordering_open_payment_reference_key UNIQUE (reference),
  CONSTRAINT ordering_open_payment_order_id_fk FOREIGN KEY (order_id) REFERENCES ordering_order (id)
);
CREATE INDEX IF NOT EXISTS ordering_open_payment_order_id ON ordering_open_payment (order_id, id);
CREATE INDEX IF NOT EXISTS ordering_open_payment_check_at ON ordering_open_payment (check_at, id);

CREATE TABLE IF NOT EXISTS ordering_shipment_item (
  id BIGINT NOT NULL,
  shipment_id BIGINT NOT NULL,
  order_id BIGINT NOT NULL,
  order_item_id BIGINT NOT NULL,
  product_detail_id BIGINT NOT NULL,
  quantity BIGINT NOT NULL,
  reference VARCHAR(255),
  created_at TIMESTAMP(6) WITH TIME ZONE NOT NULL,
  voided_at TIMESTAMP(6) WITH TIME ZONE,
  CONSTRAINT ordering_shipment_item_pk PRIMARY KEY (id),
  CONSTRAINT ordering_shipment_item_order_id_fk FOREIGN KEY (order_id) REFERENCES ordering_order (id),
  CONSTRAINT ordering_shipment_item_quantity_check CHECK (quantity > 0)
);
CREATE INDEX IF NOT EXISTS ordering_shipment_item_order_id ON ordering_shipment_item (order_id, id);
CREATE INDEX IF NOT EXISTS ordering_shipment_item_option ON ordering_shipment_item (product_detail_id, created_at);

CREATE TABLE IF NOT EXISTS ordering_order_change (
  id BIGINT NOT NULL,
  order_id BIGINT NOT NULL,
  kind VARCHAR(20) NOT NULL,
  amount BIGINT NOT NULL,
  reference VARCHAR(255),
  created_at TIMESTAMP(6) WITH TIME ZONE NOT NULL,
  CONSTRAINT ordering_order_change_pk PRIMARY KEY (id),
  CONSTRAINT ordering_order_change_order_id_fk FOREIGN KEY (order_id) REFERENCES ordering_order (id)
);
CREATE INDEX IF NOT EXISTS ordering_order_change_order_id ON ordering_order_change (order_id, id);

CREATE INDEX IF NOT EXISTS ordering_repayment_reversals ON ordering_repayment (kind, failed_at, movement, order_id);

CREATE INDEX IF NOT EXISTS ordering_product_details_shortage ON ordering_product_details (shortage);

INSERT INTO ordering_schema_version (version, installed_at)
SELECT -7, CURRENT_TIMESTAMP WHERE NOT EXISTS (SELECT 1 FROM ordering_schema_version WHERE version = -7);
-- Write-offs, and the indexes of daily totals and open work. It only adds, so processes of version 7 keep running.

CREATE TABLE IF NOT EXISTS ordering_write_off (
  id BIGINT NOT NULL,
  order_id BIGINT NOT NULL,
  amount BIGINT NOT NULL,
  reversals BIGINT NOT NULL,
  created_at TIMESTAMP(6) WITH TIME ZONE NOT NULL,
  CONSTRAINT ordering_write_off_pk PRIMARY KEY (id),
  CONSTRAINT ordering_write_off_order_id_fk FOREIGN KEY (order_id) REFERENCES ordering_order (id)
);
CREATE INDEX IF NOT EXISTS ordering_write_off_order_id ON ordering_write_off (order_id, id);

CREATE INDEX IF NOT EXISTS ordering_refund_created_at ON ordering_refund (created_at);

CREATE INDEX IF NOT EXISTS ordering_order_change_created_at ON ordering_order_change (created_at);

CREATE INDEX IF NOT EXISTS ordering_repayment_failed_at ON ordering_repayment (failed_at);

CREATE INDEX IF NOT EXISTS ordering_order_open ON ordering_order (open_payments, outside_amount, status, shipped_at, created_at, id);

INSERT INTO ordering_schema_version (version, installed_at)
SELECT -8, CURRENT_TIMESTAMP WHERE NOT EXISTS (SELECT 1 FROM ordering_schema_version WHERE version = -8);
-- Facts after the sale. It only adds, so processes of version 8 keep running.

CREATE TABLE IF NOT EXISTS ordering_coupon_claim (
  id BIGINT NOT NULL,
  issued_coupon_id BIGINT NOT NULL,
  coupon_id BIGINT NOT NULL,
  order_id BIGINT,
  released_at TIMESTAMP(6) WITH TIME ZONE,
  created_at TIMESTAMP(6) WITH TIME ZONE NOT NULL,
  CONSTRAINT ordering_coupon_claim_pk PRIMARY KEY (id),
  CONSTRAINT ordering_coupon_claim_issued_coupon_id_key UNIQUE (issued_coupon_id),
  CONSTRAINT ordering_coupon_claim_issued_coupon_id_fk FOREIGN KEY (issued_coupon_id) REFERENCES ordering_issued_coupon (id)
);

CREATE TABLE IF NOT EXISTS ordering_item_exchange (
  id BIGINT NOT NULL,
  order_id BIGINT NOT NULL,
  returned_item_id BIGINT NOT NULL,
  replacement_item_id BIGINT NOT NULL,
  quantity BIGINT NOT NULL,
  amount BIGINT NOT NULL,
  created_at TIMESTAMP(6) WITH TIME ZONE NOT NULL,
  CONSTRAINT ordering_item_exchange_pk PRIMARY KEY (id),
  CONSTRAINT ordering_item_exchange_order_id_fk FOREIGN KEY (order_id) REFERENCES ordering_order (id)
);
CREATE INDEX IF NOT EXISTS ordering_item_exchange_order_id ON ordering_item_exchange (order_id, id);

CREATE TABLE IF NOT EXISTS ordering_store_credit (
  id BIGINT NOT NULL,
  order_id BIGINT NOT NULL,
  balance_history_id BIGINT NOT NULL,
  repayment_id BIGINT NOT NULL,
  refund_id BIGINT,
  amount BIGINT NOT NULL,
  created_at TIMESTAMP(6) WITH TIME ZONE NOT NULL,
  CONSTRAINT ordering_store_credit_pk PRIMARY KEY (id),
  CONSTRAINT ordering_store_credit_balance_history_id_key UNIQUE (balance_history_id),
  CONSTRAINT ordering_store_credit_order_id_fk FOREIGN KEY (order_id) REFERENCES ordering_order (id)
);
CREATE INDEX IF NOT EXISTS ordering_store_credit_order_id ON ordering_store_credit (order_id, id);

CREATE TABLE IF NOT EXISTS ordering_write_off_end (
  id BIGINT NOT NULL,
  order_id BIGINT NOT NULL,
  write_off_id BIGINT NOT NULL,
  created_at TIMESTAMP(6) WITH TIME ZONE NOT NULL,
  CONSTRAINT ordering_write_off_end_pk PRIMARY KEY (id),
  CONSTRAINT ordering_write_off_end_order_id_fk FOREIGN KEY (order_id) REFERENCES ordering_order (id)
);
CREATE INDEX IF NOT EXISTS ordering_write_off_end_order_id ON ordering_write_off_end (order_id, id);

CREATE INDEX IF NOT EXISTS ordering_shipment_item_reference ON ordering_shipment_item (reference, order_id);

CREATE INDEX IF NOT EXISTS ordering_write_off_created_at ON ordering_write_off (created_at);

INSERT INTO ordering_schema_version (version, installed_at)
SELECT -9, CURRENT_TIMESTAMP WHERE NOT EXISTS (SELECT 1 FROM ordering_schema_version WHERE version = -9);
-- The metadata of orders. It only adds, so processes of version 9 keep running.

-- There is no foreign key to the order, because checking it for every row slows down each checkout.
-- H2 counts an emoji as two characters, so the texts have twice their limits.
CREATE TABLE IF NOT EXISTS ordering_order_metadata (
  id BIGINT NOT NULL,
  order_id BIGINT NOT NULL,
  metadata_key VARCHAR(80),
  metadata_value VARCHAR(1000),
  created_at TIMESTAMP(6) WITH TIME ZONE NOT NULL,
  CONSTRAINT ordering_order_metadata_pk PRIMARY KEY (id)
);
CREATE INDEX IF NOT EXISTS ordering_order_metadata_order_id ON ordering_order_metadata (order_id);

INSERT INTO ordering_schema_version (version, installed_at)
SELECT -10, CURRENT_TIMESTAMP WHERE NOT EXISTS (SELECT 1 FROM ordering_schema_version WHERE version = -10);
-- The links between replaced orders and their successors, the products of coupons, and the lines of refunds. It only adds, so processes of version 10 keep running.

CREATE TABLE IF NOT EXISTS ordering_order_replacement (
  id BIGINT NOT NULL,
  replaced_order_id BIGINT NOT NULL,
  order_id BIGINT NOT NULL,
  replacements BIGINT NOT NULL,
  created_at TIMESTAMP(6) WITH TIME ZONE NOT NULL,
  CONSTRAINT ordering_order_replacement_pk PRIMARY KEY (id),
  CONSTRAINT ordering_order_replacement_replaced_key UNIQUE (replaced_order_id),
  CONSTRAINT ordering_order_replacement_order_id_fk FOREIGN KEY (order_id) REFERENCES ordering_order (id)
);
CREATE INDEX IF NOT EXISTS ordering_order_replacement_order_id ON ordering_order_replacement (order_id, id);

CREATE TABLE IF NOT EXISTS ordering_coupon_product (
  id BIGINT NOT NULL,
  coupon_id BIGINT NOT NULL,
  product_id BIGINT NOT NULL,
  is_excluded BOOLEAN NOT NULL,
  created_at TIMESTAMP(6) WITH TIME ZONE NOT NULL,
  CONSTRAINT ordering_coupon_product_pk PRIMARY KEY (id),
  CONSTRAINT ordering_coupon_product_key UNIQUE (coupon_id, product_id),
  CONSTRAINT ordering_coupon_product_coupon_id_fk FOREIGN KEY (coupon_id) REFERENCES ordering_coupon (id)
);

CREATE TABLE IF NOT EXISTS ordering_refund_item (
  id BIGINT NOT NULL,
  order_id BIGINT NOT NULL,
  refund_id BIGINT NOT NULL,
  order_item_id BIGINT NOT NULL,
  quantity BIGINT NOT NULL,
  price BIGINT NOT NULL,
  discount_share BIGINT NOT NULL,
  charge BIGINT NOT NULL,
  withheld BIGINT NOT NULL,
  created_at TIMESTAMP(6) WITH TIME ZONE NOT NULL,
  CONSTRAINT ordering_refund_item_pk PRIMARY KEY (id),
  CONSTRAINT ordering_refund_item_order_id_fk FOREIGN KEY (order_id) REFERENCES ordering_order (id)
);
CREATE INDEX IF NOT EXISTS ordering_refund_item_order_id ON ordering_refund_item (order_id, id);

INSERT INTO ordering_schema_version (version, installed_at)
SELECT -11, CURRENT_TIMESTAMP WHERE NOT EXISTS (SELECT 1 FROM ordering_schema_version WHERE version = -11);
-- The tax rates of orders and of their items. It only adds, so processes of version 11 keep running.

CREATE TABLE IF NOT EXISTS ordering_order_tax (
  id BIGINT NOT NULL,
  order_id BIGINT NOT NULL,
  percent_micros BIGINT NOT NULL,
  is_default BOOLEAN NOT NULL,
  is_included BOOLEAN NOT NULL,
  rounding VARCHAR(16) NOT NULL,
  gross_amount BIGINT NOT NULL,
  tax_amount BIGINT NOT NULL,
  created_at TIMESTAMP(6) WITH TIME ZONE NOT NULL,
  CONSTRAINT ordering_order_tax_pk PRIMARY KEY (id),
  CONSTRAINT ordering_order_tax_order_id_fk FOREIGN KEY (order_id) REFERENCES ordering_order (id)
);
CREATE INDEX IF NOT EXISTS ordering_order_tax_order_id ON ordering_order_tax (order_id, id);

CREATE TABLE IF NOT EXISTS ordering_order_item_tax (
  id BIGINT NOT NULL,
  order_id BIGINT NOT NULL,
  order_item_id BIGINT NOT NULL,
  percent_micros BIGINT NOT NULL,
  created_at TIMESTAMP(6) WITH TIME ZONE NOT NULL,
  CONSTRAINT ordering_order_item_tax_pk PRIMARY KEY (id),
  CONSTRAINT ordering_order_item_tax_order_id_fk FOREIGN KEY (order_id) REFERENCES ordering_order (id)
);
CREATE INDEX IF NOT EXISTS ordering_order_item_tax_order_id ON ordering_order_item_tax (order_id, id);

INSERT INTO ordering_schema_version (version, installed_at)
SELECT -12, CURRENT_TIMESTAMP WHERE NOT EXISTS (SELECT 1 FROM ordering_schema_version WHERE version = -12);
-- Refunded fees and price reductions. It only adds, so processes of version 12 keep running.

CREATE TABLE IF NOT EXISTS ordering_refund_part (
  id BIGINT NOT NULL,
  order_id BIGINT NOT NULL,
  refund_id BIGINT,
  order_item_id BIGINT,
  amount BIGINT NOT NULL,
  created_at TIMESTAMP(6) WITH TIME ZONE NOT NULL,
  CONSTRAINT ordering_refund_part_pk PRIMARY KEY (id),
  CONSTRAINT ordering_refund_part_order_id_fk FOREIGN KEY (order_id) REFERENCES ordering_order (id)
);
CREATE INDEX IF NOT EXISTS ordering_refund_part_order_id ON ordering_refund_part (order_id, id);

INSERT INTO ordering_schema_version (version, installed_at)
SELECT -13, CURRENT_TIMESTAMP WHERE NOT EXISTS (SELECT 1 FROM ordering_schema_version WHERE version = -13);
-- The index for a customer's exact email address. It only adds, so processes of version 13 keep running.

CREATE INDEX IF NOT EXISTS ordering_user_email ON ordering_user (email);

INSERT INTO ordering_schema_version (version, installed_at)
SELECT -14, CURRENT_TIMESTAMP WHERE NOT EXISTS (SELECT 1 FROM ordering_schema_version WHERE version = -14);
-- Incoming units for pre-orders. It only adds, so processes of version 14 keep running.

CREATE TABLE IF NOT EXISTS ordering_incoming_stock (
  id BIGINT NOT NULL,
  product_detail_id BIGINT NOT NULL,
  units BIGINT NOT NULL,
  created_at TIMESTAMP(6) WITH TIME ZONE NOT NULL,
  CONSTRAINT ordering_incoming_stock_pk PRIMARY KEY (id),
  CONSTRAINT ordering_incoming_stock_product_detail_id_key UNIQUE (product_detail_id),
  CONSTRAINT ordering_incoming_stock_product_detail_id_fk FOREIGN KEY (product_detail_id) REFERENCES ordering_product_details (id),
  CONSTRAINT ordering_incoming_stock_units_check CHECK (units >= 0)
);

INSERT INTO ordering_schema_version (version, installed_at)
SELECT -15, CURRENT_TIMESTAMP WHERE NOT EXISTS (SELECT 1 FROM ordering_schema_version WHERE version = -15);
-- Holds, payment terms, the tax of items, and the index for unpaid shipments.
-- It only adds, so processes of version 15 keep running.

ALTER TABLE ordering_order ADD COLUMN IF NOT EXISTS holds VARCHAR(255);
ALTER TABLE ordering_order ADD COLUMN IF NOT EXISTS term_days BIGINT;

ALTER TABLE ordering_order_item ADD COLUMN IF NOT EXISTS checkout_tax BIGINT;

CREATE INDEX IF NOT EXISTS ordering_shipment_item_created_at ON ordering_shipment_item (created_at);

INSERT INTO ordering_schema_version (version, installed_at)
SELECT -16, CURRENT_TIMESTAMP WHERE NOT EXISTS (SELECT 1 FROM ordering_schema_version WHERE version = -16);
-- Edits of orders, stacked coupons, and the index for the exchanges of a period.
-- It only adds, so processes of version 16 keep running until the upgrade is finished.

ALTER TABLE ordering_coupon ADD COLUMN IF NOT EXISTS stack_level BIGINT;

ALTER TABLE ordering_order ADD COLUMN IF NOT EXISTS edit_count BIGINT;
ALTER TABLE ordering_order ADD COLUMN IF NOT EXISTS edit_amount BIGINT;
ALTER TABLE ordering_order ADD COLUMN IF NOT EXISTS earlier_refunds BIGINT;
ALTER TABLE ordering_order ADD COLUMN IF NOT EXISTS earlier_balance_refunds BIGINT;
ALTER TABLE ordering_order ADD COLUMN IF NOT EXISTS stacked_coupons BIGINT;

ALTER TABLE ordering_order_item ADD COLUMN IF NOT EXISTS edit_number BIGINT;
ALTER TABLE ordering_order_item ADD COLUMN IF NOT EXISTS unsold VARCHAR(20);

CREATE TABLE IF NOT EXISTS ordering_order_edit (
  id BIGINT NOT NULL,
  order_id BIGINT NOT NULL,
  edit_number BIGINT NOT NULL,
  state VARCHAR(20) NOT NULL,
  added_amount BIGINT NOT NULL,
  removed_amount BIGINT NOT NULL,
  fee_amount BIGINT NOT NULL,
  fee_tax BIGINT,
  fee_percent_micros BIGINT,
  removals VARCHAR(4000),
  sale_amount BIGINT,
  balance_amount BIGINT,
  adds_provider BOOLEAN NOT NULL,
  created_at TIMESTAMP(6) WITH TIME ZONE NOT NULL,
  CONSTRAINT ordering_order_edit_pk PRIMARY KEY (id),
  CONSTRAINT ordering_order_edit_order_id_fk FOREIGN KEY (order_id) REFERENCES ordering_order (id)
);
CREATE INDEX IF NOT EXISTS ordering_order_edit_order_id ON ordering_order_edit (order_id, id);

-- A foreign key to the campaign would lock its row, for which all its buyers compete.
CREATE TABLE IF NOT EXISTS ordering_stacked_coupon (
  id BIGINT NOT NULL,
  order_id BIGINT NOT NULL,
  issued_coupon_id BIGINT NOT NULL,
  coupon_id BIGINT NOT NULL,
  stack_level BIGINT NOT NULL,
  discount_amount BIGINT NOT NULL,
  created_at TIMESTAMP(6) WITH TIME ZONE NOT NULL,
  CONSTRAINT ordering_stacked_coupon_pk PRIMARY KEY (id),
  CONSTRAINT ordering_stacked_coupon_order_id_fk FOREIGN KEY (order_id) REFERENCES ordering_order (id)
);
CREATE INDEX IF NOT EXISTS ordering_stacked_coupon_order_id ON ordering_stacked_coupon (order_id, id);
CREATE INDEX IF NOT EXISTS ordering_stacked_coupon_coupon_id ON ordering_stacked_coupon (coupon_id, order_id);

CREATE INDEX IF NOT EXISTS ordering_item_exchange_created_at ON ordering_item_exchange (created_at);

-- 16 keeps versions below it from starting. 17 finishes the upgrade of tables that were never used.
INSERT INTO ordering_schema_version (version, installed_at)
SELECT 16, CURRENT_TIMESTAMP WHERE NOT EXISTS (SELECT 1 FROM ordering_schema_version WHERE version = 16);
INSERT INTO ordering_schema_version (version, installed_at)
SELECT 17, CURRENT_TIMESTAMP WHERE NOT EXISTS (SELECT 1 FROM ordering_schema_version WHERE version = 17)
  AND NOT EXISTS (SELECT 1 FROM ordering_id_block);
INSERT INTO ordering_schema_version (version, installed_at)
SELECT -17, CURRENT_TIMESTAMP WHERE NOT EXISTS (SELECT 1 FROM ordering_schema_version WHERE version = -17);
INSERT INTO ordering_user VALUES (10015, 'Ada', null, null, '2026-03-01 09:00:00.123456+00', '2026-03-01 09:00:00.123456+00');
INSERT INTO ordering_user VALUES (10041, 'Ada', null, null, '2026-03-01 09:01:00.123456+00', '2026-03-01 09:01:00.123456+00');
INSERT INTO ordering_user VALUES (10074, 'Ada', null, null, '2026-03-01 09:02:00.123456+00', '2026-03-01 09:02:00.123456+00');
INSERT INTO ordering_balance VALUES (10015, 10015, 0, '2026-03-01 09:00:00.123456+00', '2026-03-01 09:00:00.123456+00');
INSERT INTO ordering_balance VALUES (10041, 10041, 0, '2026-03-01 09:01:00.123456+00', '2026-03-01 09:01:00.123456+00');
INSERT INTO ordering_balance VALUES (10074, 10074, 0, '2026-03-01 09:02:00.123456+00', '2026-03-01 09:02:00.123456+00');
INSERT INTO ordering_coupon VALUES (10011, 0, 6, 9, 31536000000000, null, null, null, '2026-03-01 09:00:00.123456+00', '2026-03-01 09:02:00.123456+00', null, 10, null, 0, null, null, 1);
INSERT INTO ordering_coupon VALUES (10013, 200, 6, 9, 31536000000000, null, null, null, '2026-03-01 09:00:00.123456+00', '2026-03-01 09:02:00.123456+00', null, 0, null, 0, null, null, 2);
INSERT INTO ordering_issued_coupon VALUES (10018, 10015, 10011, 'USED', '2026-03-01 09:00:00.123456+00', '2027-03-01 09:00:00.123456+00', '2026-03-01 09:00:00.123456+00');
INSERT INTO ordering_issued_coupon VALUES (10019, 10015, 10013, 'USED', '2026-03-01 09:00:00.123456+00', '2027-03-01 09:00:00.123456+00', '2026-03-01 09:00:00.123456+00');
INSERT INTO ordering_issued_coupon VALUES (10044, 10041, 10011, 'USED', '2026-03-01 09:01:00.123456+00', '2027-03-01 09:01:00.123456+00', '2026-03-01 09:01:00.123456+00');
INSERT INTO ordering_issued_coupon VALUES (10045, 10041, 10013, 'USED', '2026-03-01 09:01:00.123456+00', '2027-03-01 09:01:00.123456+00', '2026-03-01 09:01:00.123456+00');
INSERT INTO ordering_issued_coupon VALUES (10077, 10074, 10011, 'USED', '2026-03-01 09:02:00.123456+00', '2027-03-01 09:02:00.123456+00', '2026-03-01 09:02:00.123456+00');
INSERT INTO ordering_issued_coupon VALUES (10078, 10074, 10013, 'USED', '2026-03-01 09:02:00.123456+00', '2027-03-01 09:02:00.123456+00', '2026-03-01 09:02:00.123456+00');
INSERT INTO ordering_balance_history VALUES (10016, 10015, null, 0, 'TOP_UP', '2026-03-01 09:00:00.123456+00', null, null);
INSERT INTO ordering_balance_history VALUES (10042, 10041, null, 0, 'TOP_UP', '2026-03-01 09:01:00.123456+00', null, null);
INSERT INTO ordering_balance_history VALUES (10075, 10074, null, 0, 'TOP_UP', '2026-03-01 09:02:00.123456+00', null, null);
INSERT INTO ordering_product VALUES (10001, 'Acme', 'Coat', null, '2026-03-01 09:00:00.123456+00', '2026-03-01 09:00:00.123456+00');
INSERT INTO ordering_product VALUES (10006, 'Acme', 'Large coat', null, '2026-03-01 09:00:00.123456+00', '2026-03-01 09:00:00.123456+00');
INSERT INTO ordering_product_details VALUES (10003, 10001, 'standard', 1000, 4, true, null, '2026-03-01 09:00:00.123456+00', '2026-03-01 09:02:00.123457+00', 'Acme Coat, standard', null, null, null, null, null);
INSERT INTO ordering_product_details VALUES (10008, 10006, 'standard', 1300, 7, true, null, '2026-03-01 09:00:00.123456+00', '2026-03-01 09:03:00.123457+00', 'Acme Large coat, standard', null, null, null, null, null);
INSERT INTO ordering_order VALUES (10020, 10015, 10018, '2026-03-01 09:00:00.123456+00', 'PLACED', 2000, 400, 1600, 'PENDING', '2026-03-01 09:31:00.123456+00', 4, '2026-03-01 09:00:00.123456+00', '2026-03-01 09:01:00.123456+00', null, null, null, null, null, false, null, null, null, null, null, 10011, false, 0, null, null, null, 1, 500, null, null, 2);
INSERT INTO ordering_order VALUES (10046, 10041, 10044, '2026-03-01 09:01:00.123456+00', 'PAID', 3300, 400, 2900, 'APPLIED', '2026-03-01 09:32:00.123456+00', 6, '2026-03-01 09:01:00.123456+00', '2026-03-01 09:02:00.123457+00', null, null, null, null, 2100, false, null, null, null, 800, null, 10011, false, 0, null, null, null, 1, null, null, null, 2);
INSERT INTO ordering_order VALUES (10079, 10074, 10077, '2026-03-01 09:02:00.123456+00', 'PAID', 2000, 400, 1600, 'DROPPED', '2026-03-01 09:33:00.123456+00', 6, '2026-03-01 09:02:00.123456+00', '2026-03-01 09:03:00.123457+00', null, null, null, null, null, false, null, null, null, null, null, 10011, false, 0, null, null, null, 1, null, null, null, 2);
INSERT INTO ordering_order_item VALUES (10021, 10020, 10003, 1000, 2, 400, 0, 0, '2026-03-01 09:00:00.123456+00', '2026-03-01 09:00:00.123456+00', 'Acme Coat, standard', null, null, null, null, null, 255, null, null);
INSERT INTO ordering_order_item VALUES (10035, 10020, 10008, 1300, 1, 0, 0, 0, '2026-03-01 09:01:00.123456+00', '2026-03-01 09:01:00.123456+00', 'Acme Large coat, standard', null, null, null, null, null, 208, 1, 'PENDING');
INSERT INTO ordering_order_item VALUES (10047, 10046, 10003, 1000, 2, 400, 1, 1, '2026-03-01 09:01:00.123456+00', '2026-03-01 09:02:00.123457+00', 'Acme Coat, standard', null, null, null, null, null, 255, null, null);
INSERT INTO ordering_order_item VALUES (10061, 10046, 10008, 1300, 1, 0, 0, 0, '2026-03-01 09:02:00.123456+00', '2026-03-01 09:02:00.123457+00', 'Acme Large coat, standard', null, null, null, null, null, 208, 1, null);
INSERT INTO ordering_order_item VALUES (10080, 10079, 10003, 1000, 2, 400, 0, 0, '2026-03-01 09:02:00.123456+00', '2026-03-01 09:02:00.123456+00', 'Acme Coat, standard', null, null, null, null, null, 255, null, null);
INSERT INTO ordering_order_item VALUES (10094, 10079, 10008, 1300, 1, 0, 1, 1, '2026-03-01 09:03:00.123456+00', '2026-03-01 09:03:00.123457+00', 'Acme Large coat, standard', null, null, null, null, 0, 208, 1, 'DROPPED');
INSERT INTO ordering_payment VALUES (10022, 10020, 'PAID', 1600, '2026-03-01 09:00:00.123456+00', 'card-10020', '2026-03-01 09:00:00.123456+00', '2026-03-01 09:00:00.123456+00');
INSERT INTO ordering_payment VALUES (10048, 10046, 'PARTLY_REFUNDED', 2900, '2026-03-01 09:01:00.123456+00', 'card-10046', '2026-03-01 09:01:00.123456+00', '2026-03-01 09:02:00.123457+00');
INSERT INTO ordering_payment VALUES (10081, 10079, 'PAID', 1600, '2026-03-01 09:02:00.123456+00', 'card-10079', '2026-03-01 09:02:00.123456+00', '2026-03-01 09:02:00.123456+00');
INSERT INTO ordering_refund VALUES (10060, 10046, 800, '2026-03-01 09:02:00.123457+00', null, 800, null, null, 1);
INSERT INTO ordering_event VALUES (10002, 4, 'PRODUCT_ADDED', 10001, 0, 0, 0, '2026-03-01 09:00:00.123456+00', null);
INSERT INTO ordering_event VALUES (10005, 6, 'OPTION_ADDED', 10003, 0, 9, 0, '2026-03-01 09:00:00.123456+00', null);
INSERT INTO ordering_event VALUES (10007, 9, 'PRODUCT_ADDED', 10006, 0, 0, 0, '2026-03-01 09:00:00.123456+00', null);
INSERT INTO ordering_event VALUES (10010, 11, 'OPTION_ADDED', 10008, 0, 9, 0, '2026-03-01 09:00:00.123456+00', null);
INSERT INTO ordering_event VALUES (10012, 1, 'COUPON_CREATED', 10011, 0, 9, 0, '2026-03-01 09:00:00.123456+00', null);
INSERT INTO ordering_event VALUES (10014, 3, 'COUPON_CREATED', 10013, 0, 9, 0, '2026-03-01 09:00:00.123456+00', null);
INSERT INTO ordering_event VALUES (10017, 5, 'USER_REGISTERED', 10015, 10015, 0, 0, '2026-03-01 09:00:00.123456+00', null);
INSERT INTO ordering_event VALUES (10024, 8, 'COUPON_ISSUED', 10018, 10015, 0, 0, '2026-03-01 09:00:00.123456+00', null);
INSERT INTO ordering_event VALUES (10027, 9, 'COUPON_ISSUED', 10019, 10015, 0, 0, '2026-03-01 09:00:00.123456+00', null);
INSERT INTO ordering_event VALUES (10030, 10, 'ORDER_PLACED', 10020, 10015, 1600, 1, '2026-03-01 09:00:00.123456+00', null);
INSERT INTO ordering_event VALUES (10033, 10, 'ORDER_PAID', 10020, 10015, 1600, 2, '2026-03-01 09:00:00.123456+00', null);
INSERT INTO ordering_event VALUES (10038, 10, 'ORDER_EDIT_PENDING', 10020, 10015, 500, 3, '2026-03-01 09:01:00.123456+00', null);
INSERT INTO ordering_event VALUES (10039, 10, 'ORDER_MONEY_CHANGED', 10020, 10015, 500, 4, '2026-03-01 09:01:00.123456+00', null);
INSERT INTO ordering_event VALUES (10043, 5, 'USER_REGISTERED', 10041, 10041, 0, 0, '2026-03-01 09:01:00.123456+00', null);
INSERT INTO ordering_event VALUES (10050, 8, 'COUPON_ISSUED', 10044, 10041, 0, 0, '2026-03-01 09:01:00.123456+00', null);
INSERT INTO ordering_event VALUES (10053, 9, 'COUPON_ISSUED', 10045, 10041, 0, 0, '2026-03-01 09:01:00.123456+00', null);
INSERT INTO ordering_event VALUES (10056, 10, 'ORDER_PLACED', 10046, 10041, 1600, 1, '2026-03-01 09:01:00.123456+00', null);
INSERT INTO ordering_event VALUES (10059, 10, 'ORDER_PAID', 10046, 10041, 1600, 2, '2026-03-01 09:01:00.123456+00', null);
INSERT INTO ordering_event VALUES (10064, 10, 'ORDER_EDIT_PENDING', 10046, 10041, 500, 3, '2026-03-01 09:02:00.123456+00', null);
INSERT INTO ordering_event VALUES (10065, 10, 'ORDER_MONEY_CHANGED', 10046, 10041, 500, 4, '2026-03-01 09:02:00.123456+00', null);
INSERT INTO ordering_event VALUES (10070, 10, 'ORDER_EDITED', 10046, 10041, 500, 5, '2026-03-01 09:02:00.123457+00', null);
INSERT INTO ordering_event VALUES (10071, 10, 'ORDER_MONEY_CHANGED', 10046, 10041, 0, 6, '2026-03-01 09:02:00.123457+00', null);
INSERT INTO ordering_event VALUES (10076, 12, 'USER_REGISTERED', 10074, 10074, 0, 0, '2026-03-01 09:02:00.123456+00', null);
INSERT INTO ordering_event VALUES (10083, 2, 'COUPON_ISSUED', 10077, 10074, 0, 0, '2026-03-01 09:02:00.123456+00', null);
INSERT INTO ordering_event VALUES (10086, 3, 'COUPON_ISSUED', 10078, 10074, 0, 0, '2026-03-01 09:02:00.123456+00', null);
INSERT INTO ordering_event VALUES (10089, 4, 'ORDER_PLACED', 10079, 10074, 1600, 1, '2026-03-01 09:02:00.123456+00', null);
INSERT INTO ordering_event VALUES (10092, 4, 'ORDER_PAID', 10079, 10074, 1600, 2, '2026-03-01 09:02:00.123456+00', null);
INSERT INTO ordering_event VALUES (10097, 4, 'ORDER_EDIT_PENDING', 10079, 10074, 500, 3, '2026-03-01 09:03:00.123456+00', null);
INSERT INTO ordering_event VALUES (10098, 4, 'ORDER_MONEY_CHANGED', 10079, 10074, 500, 4, '2026-03-01 09:03:00.123456+00', null);
INSERT INTO ordering_event VALUES (10102, 4, 'ORDER_EDIT_DROPPED', 10079, 10074, 0, 5, '2026-03-01 09:03:00.123457+00', null);
INSERT INTO ordering_event VALUES (10103, 4, 'ORDER_MONEY_CHANGED', 10079, 10074, 0, 6, '2026-03-01 09:03:00.123457+00', null);
INSERT INTO ordering_stock_adjustment VALUES (10004, 10003, 9, '2026-03-01 09:00:00.123456+00', null, null, null);
INSERT INTO ordering_stock_adjustment VALUES (10009, 10008, 9, '2026-03-01 09:00:00.123456+00', null, null, null);
INSERT INTO ordering_stock_adjustment VALUES (10067, 10003, 1, '2026-03-01 09:02:00.123457+00', 10046, null, null);
INSERT INTO ordering_stock_adjustment VALUES (10100, 10008, 1, '2026-03-01 09:03:00.123457+00', 10079, null, null);
INSERT INTO ordering_sales VALUES (10031, '10001:2', '2026-03-01 09:00:00+00');
INSERT INTO ordering_sales VALUES (10040, '10006:1', '2026-03-01 09:00:00+00');
INSERT INTO ordering_sales VALUES (10057, '10001:2', '2026-03-01 09:00:00+00');
INSERT INTO ordering_sales VALUES (10066, '10006:1', '2026-03-01 09:00:00+00');
INSERT INTO ordering_sales VALUES (10073, '10001:-1', '2026-03-01 09:00:00+00');
INSERT INTO ordering_sales VALUES (10090, '10001:2', '2026-03-01 09:00:00+00');
INSERT INTO ordering_sales VALUES (10099, '10006:1', '2026-03-01 09:00:00+00');
INSERT INTO ordering_sales VALUES (10104, '10006:-1', '2026-03-01 09:00:00+00');
INSERT INTO ordering_outside_payment VALUES (10032, 10020, 'card-10020', 1600, false, '2026-03-01 09:00:00.123456+00', '2026-03-01 09:00:00.123456+00');
INSERT INTO ordering_outside_payment VALUES (10058, 10046, 'card-10046', 1600, false, '2026-03-01 09:01:00.123456+00', '2026-03-01 09:01:00.123456+00');
INSERT INTO ordering_outside_payment VALUES (10068, 10046, 'card-10046-4', 500, false, '2026-03-01 09:02:00.123457+00', '2026-03-01 09:02:00.123457+00');
INSERT INTO ordering_outside_payment VALUES (10091, 10079, 'card-10079', 1600, false, '2026-03-01 09:02:00.123456+00', '2026-03-01 09:02:00.123456+00');
INSERT INTO ordering_setting VALUES (1000, 'events on', '2026-03-01 09:00:00.123456+00');
INSERT INTO ordering_setting VALUES (1001, 'best sellers on', '2026-03-01 09:00:00.123456+00');
INSERT INTO ordering_order_change VALUES (10037, 10020, 'EDIT_PENDING', 0, '10034', '2026-03-01 09:01:00.123456+00');
INSERT INTO ordering_order_change VALUES (10063, 10046, 'EDIT_PENDING', 0, '10060', '2026-03-01 09:02:00.123456+00');
INSERT INTO ordering_order_change VALUES (10069, 10046, 'EDITED', 500, '10060', '2026-03-01 09:02:00.123457+00');
INSERT INTO ordering_order_change VALUES (10096, 10079, 'EDIT_PENDING', 0, '10093', '2026-03-01 09:03:00.123456+00');
INSERT INTO ordering_order_change VALUES (10101, 10079, 'EDIT_DROPPED', 0, '10093', '2026-03-01 09:03:00.123457+00');
INSERT INTO ordering_coupon_claim VALUES (10023, 10018, 10011, 10020, null, '2026-03-01 09:00:00.123456+00');
INSERT INTO ordering_coupon_claim VALUES (10026, 10019, 10013, 10020, null, '2026-03-01 09:00:00.123456+00');
INSERT INTO ordering_coupon_claim VALUES (10049, 10044, 10011, 10046, null, '2026-03-01 09:01:00.123456+00');
INSERT INTO ordering_coupon_claim VALUES (10052, 10045, 10013, 10046, null, '2026-03-01 09:01:00.123456+00');
INSERT INTO ordering_coupon_claim VALUES (10082, 10077, 10011, 10079, null, '2026-03-01 09:02:00.123456+00');
INSERT INTO ordering_coupon_claim VALUES (10085, 10078, 10013, 10079, null, '2026-03-01 09:02:00.123456+00');
INSERT INTO ordering_refund_item VALUES (10072, 10046, 10060, 10047, 1, 1000, 200, 0, 0, '2026-03-01 09:02:00.123457+00');
INSERT INTO ordering_order_tax VALUES (10029, 10020, 19000000, true, true, 'HALF_UP', 1600, 255, '2026-03-01 09:00:00.123456+00');
INSERT INTO ordering_order_tax VALUES (10055, 10046, 19000000, true, true, 'HALF_UP', 1600, 255, '2026-03-01 09:01:00.123456+00');
INSERT INTO ordering_order_tax VALUES (10088, 10079, 19000000, true, true, 'HALF_UP', 1600, 255, '2026-03-01 09:02:00.123456+00');
INSERT INTO ordering_order_item_tax VALUES (10036, 10020, 10035, 19000000, '2026-03-01 09:01:00.123456+00');
INSERT INTO ordering_order_item_tax VALUES (10062, 10046, 10061, 19000000, '2026-03-01 09:02:00.123456+00');
INSERT INTO ordering_order_item_tax VALUES (10095, 10079, 10094, 19000000, '2026-03-01 09:03:00.123456+00');
INSERT INTO ordering_order_edit VALUES (10034, 10020, 1, 'PENDING', 1300, 800, 0, 0, 0, '10003:1', null, null, false, '2026-03-01 09:01:00.123456+00');
INSERT INTO ordering_order_edit VALUES (10060, 10046, 1, 'APPLIED', 1300, 800, 0, 0, 0, '10003:1', 500, null, false, '2026-03-01 09:02:00.123456+00');
INSERT INTO ordering_order_edit VALUES (10093, 10079, 1, 'DROPPED', 1300, 800, 0, 0, 0, '10003:1', null, null, false, '2026-03-01 09:03:00.123456+00');
INSERT INTO ordering_stacked_coupon VALUES (10025, 10020, 10018, 10011, 1, 200, '2026-03-01 09:00:00.123456+00');
INSERT INTO ordering_stacked_coupon VALUES (10028, 10020, 10019, 10013, 2, 200, '2026-03-01 09:00:00.123456+00');
INSERT INTO ordering_stacked_coupon VALUES (10051, 10046, 10044, 10011, 1, 200, '2026-03-01 09:01:00.123456+00');
INSERT INTO ordering_stacked_coupon VALUES (10054, 10046, 10045, 10013, 2, 200, '2026-03-01 09:01:00.123456+00');
INSERT INTO ordering_stacked_coupon VALUES (10084, 10079, 10077, 10011, 1, 200, '2026-03-01 09:02:00.123456+00');
INSERT INTO ordering_stacked_coupon VALUES (10087, 10079, 10078, 10013, 2, 200, '2026-03-01 09:02:00.123456+00');
INSERT INTO ordering_command_key VALUES (0, 'edit', 'PENDING', 'nJOlOAcGtHFgmNSU2VHPbnIQcKfh/dWztmMdReyAi5k', 10020, '2026-03-01 09:01:00.123456+00');
INSERT INTO ordering_command_key VALUES (0, 'edit', 'APPLIED', 'zPQURlExGowhwTGf5SAyZ1Gk0ok+USv1w54PF/oEj3Q', 10046, '2026-03-01 09:02:00.123456+00');
INSERT INTO ordering_command_key VALUES (0, 'edit', 'DROPPED', 'g/m3yVMUTRdwqtaAyvLOqYIC1iJuxyEMIHw9V8QNVf0', 10079, '2026-03-01 09:03:00.123456+00');
INSERT INTO ordering_commit_marker VALUES (1, 461440560842171356, '2027-01-09 03:04:40.233297+00', 17);
INSERT INTO ordering_commit_marker VALUES (2, 585926165610446782, '2027-01-09 03:04:40.253513+00', 17);
INSERT INTO ordering_commit_marker VALUES (3, 116503591069084402, '2027-01-09 03:04:40.274838+00', 17);
INSERT INTO ordering_commit_marker VALUES (4, 777875865536799335, '2027-01-09 03:04:40.295604+00', 17);
INSERT INTO ordering_commit_marker VALUES (5, 3213434207064818089, '2027-01-09 03:04:40.148016+00', 17);
INSERT INTO ordering_commit_marker VALUES (6, 1685256214272402552, '2027-01-09 03:04:40.175611+00', 17);
INSERT INTO ordering_commit_marker VALUES (7, 419533720424758375, '2027-01-09 03:04:40.221501+00', 17);
INSERT INTO ordering_commit_marker VALUES (8, 4074678462764018335, '2027-01-09 03:04:40.226416+00', 17);
INSERT INTO ordering_id_block VALUES (1);
INSERT INTO ordering_id_block VALUES (2);
ALTER TABLE ordering_id_block ALTER COLUMN id RESTART WITH 100;
