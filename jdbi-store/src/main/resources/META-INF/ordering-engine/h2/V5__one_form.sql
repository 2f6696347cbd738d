-- One form for all rows. Processes of older versions must be stopped first. What one of them still commits fails,
-- because it has no commit marker any more and cannot add one: these now tell the version that their process knows.
-- Each part can run again, also after a column that it needs is gone.

DELETE FROM ${prefix}commit_marker;
ALTER TABLE ${prefix}commit_marker ADD COLUMN IF NOT EXISTS version INTEGER DEFAULT 1 NOT NULL;
ALTER TABLE ${prefix}commit_marker ADD CONSTRAINT IF NOT EXISTS ${prefix}commit_marker_version_check CHECK (version >= 5);

ALTER TABLE ${prefix}product_details ADD COLUMN IF NOT EXISTS on_limited_sale BOOLEAN DEFAULT FALSE NOT NULL;
ALTER TABLE ${prefix}product_details ADD COLUMN IF NOT EXISTS on_shared_sale BOOLEAN DEFAULT FALSE NOT NULL;
UPDATE ${prefix}product_details SET on_sale = TRUE WHERE on_limited_sale OR on_shared_sale;
UPDATE ${prefix}product_details AS d
SET item_name = (
  SELECT CONCAT(
    CASE p.brand WHEN '' THEN '' ELSE CONCAT(p.brand, ' ') END,
    p.name,
    CASE d.option_value WHEN '' THEN '' ELSE CONCAT(', ', d.option_value) END)
  FROM ${prefix}product AS p
  WHERE p.id = d.product_id)
WHERE item_name IS NULL;
ALTER TABLE ${prefix}product_details DROP COLUMN IF EXISTS on_limited_sale;
ALTER TABLE ${prefix}product_details DROP COLUMN IF EXISTS on_shared_sale;

ALTER TABLE ${prefix}order ADD COLUMN IF NOT EXISTS money_version BIGINT;
UPDATE ${prefix}order SET expires_at = DATEADD(DAY, -365250, expires_at)
WHERE money_version IS NOT NULL AND DATEADD(DAY, -365250, expires_at) >= created_at;
ALTER TABLE ${prefix}order DROP CONSTRAINT IF EXISTS ${prefix}order_money_version_check;
ALTER TABLE ${prefix}order DROP COLUMN IF EXISTS money_version;

-- Delays without an event, and delays of subjects that the first version knew by their plain id.
DELETE FROM ${prefix}event_delay WHERE NOT EXISTS (SELECT 1 FROM ${prefix}event AS e WHERE e.id = event_id);
DELETE FROM ${prefix}event_delay WHERE subject_id < 0 AND -subject_id / 8 IN (
  SELECT w.subject_id FROM ${prefix}event_delay AS w JOIN ${prefix}event AS e ON e.id = w.event_id
  WHERE e.type NOT LIKE 'ORDER%');
UPDATE ${prefix}event_delay
SET subject_id = -MOD(subject_id, 1152921504606846976) * 8 - (
  SELECT CASE e.type
    WHEN 'USER_REGISTERED' THEN 1
    WHEN 'BALANCE_TOPPED_UP' THEN 1
    WHEN 'BALANCE_WITHDRAWN' THEN 1
    WHEN 'PRODUCT_ADDED' THEN 2
    WHEN 'COUPON_CREATED' THEN 4
    WHEN 'COUPON_ISSUED' THEN 5
    ELSE 3 END
  FROM ${prefix}event AS e
  WHERE e.id = event_id)
WHERE subject_id >= 0 AND (SELECT e.type FROM ${prefix}event AS e WHERE e.id = event_id) NOT LIKE 'ORDER%';
ALTER TABLE ${prefix}event_delay ADD COLUMN IF NOT EXISTS is_being_tried BOOLEAN DEFAULT FALSE NOT NULL;
UPDATE ${prefix}event_delay SET reason = SUBSTRING(reason FROM 21) WHERE reason LIKE 'trying again after: %';

UPDATE ${prefix}event SET bucket = bucket + 13 WHERE bucket < 0;

CREATE TABLE IF NOT EXISTS ${prefix}outside_payment (
  id BIGINT NOT NULL,
  order_id BIGINT NOT NULL,
  reference VARCHAR(255) NOT NULL,
  received BIGINT NOT NULL,
  is_refused BOOLEAN NOT NULL,
  created_at TIMESTAMP(6) WITH TIME ZONE NOT NULL,
  modified_at TIMESTAMP(6) WITH TIME ZONE NOT NULL,
  CONSTRAINT ${prefix}outside_payment_pk PRIMARY KEY (id),
  CONSTRAINT ${prefix}outside_payment_reference_key UNIQUE (reference),
  CONSTRAINT ${prefix}outside_payment_order_id_fk FOREIGN KEY (order_id) REFERENCES ${prefix}order (id),
  CONSTRAINT ${prefix}outside_payment_received_check CHECK (received >= 0)
);
CREATE INDEX IF NOT EXISTS ${prefix}outside_payment_order_id ON ${prefix}outside_payment (order_id, id);

ALTER TABLE ${prefix}order ADD COLUMN IF NOT EXISTS outside_amount BIGINT;
ALTER TABLE ${prefix}order ADD COLUMN IF NOT EXISTS is_shared BOOLEAN DEFAULT FALSE NOT NULL;
ALTER TABLE ${prefix}order ADD COLUMN IF NOT EXISTS accepted_at TIMESTAMP(6) WITH TIME ZONE;
ALTER TABLE ${prefix}order ADD COLUMN IF NOT EXISTS kept_amount BIGINT;
ALTER TABLE ${prefix}order ADD COLUMN IF NOT EXISTS chosen_balance_amount BIGINT;
ALTER TABLE ${prefix}repayment ADD COLUMN IF NOT EXISTS idempotency_key VARCHAR(36);
ALTER TABLE ${prefix}repayment ADD COLUMN IF NOT EXISTS movement VARCHAR(255);
ALTER TABLE ${prefix}repayment ADD COLUMN IF NOT EXISTS failed_at TIMESTAMP(6) WITH TIME ZONE;
ALTER TABLE ${prefix}repayment ADD COLUMN IF NOT EXISTS claimed_until TIMESTAMP(6) WITH TIME ZONE;

-- What was paid outside the engine. A reference that a copied shop has used for several orders belongs to the first.
INSERT INTO ${prefix}outside_payment (id, order_id, reference, received, is_refused, created_at, modified_at)
SELECT p.id, p.order_id,
  CASE WHEN EXISTS (
    SELECT 1 FROM ${prefix}command_key AS k
    WHERE k.scope = 0 AND k.command = 'confirm' AND k.idempotency_key = p.reference AND k.result_id = p.order_id)
    THEN p.reference ELSE CONCAT(LEFT(p.reference, 230), ' #', p.order_id) END,
  p.amount - COALESCE(o.balance_amount, 0), FALSE, COALESCE(p.paid_at, p.created_at), COALESCE(p.paid_at, p.created_at)
FROM ${prefix}payment AS p JOIN ${prefix}order AS o ON o.id = p.order_id
WHERE p.reference IS NOT NULL AND NOT EXISTS (SELECT 1 FROM ${prefix}outside_payment AS done WHERE done.id = p.id);

INSERT INTO ${prefix}outside_payment (id, order_id, reference, received, is_refused, created_at, modified_at)
SELECT p.id, p.order_id,
  CASE WHEN EXISTS (SELECT 1 FROM ${prefix}outside_payment AS other WHERE other.reference = p.reference)
    THEN CONCAT(LEFT(p.reference, 230), ' #', p.order_id) ELSE p.reference END,
  p.amount, TRUE, p.created_at, p.created_at
FROM ${prefix}repayment AS p
WHERE p.reason = 'UNUSABLE_PAYMENT' AND NOT EXISTS (SELECT 1 FROM ${prefix}outside_payment AS done WHERE done.id = p.id);

-- What the application has returned without the engine's list of repayments.
INSERT INTO ${prefix}repayment (id, order_id, reason, cause, reference, amount, done_at, created_at, modified_at)
SELECT back.id, back.order_id, back.reason, CONCAT('order ', back.order_id), back.reference, back.amount, back.at, back.at, back.at
FROM (
  SELECT p.id, p.order_id, p.reference, o.modified_at AS at,
    CASE o.status WHEN 'CANCELLED' THEN 'CANCELLATION' ELSE 'REFUND' END AS reason,
    CASE o.status WHEN 'CANCELLED' THEN p.amount - COALESCE(o.balance_amount, 0) ELSE COALESCE(f.amount, 0) END
      - COALESCE(r.amount, 0) AS amount
  FROM ${prefix}payment AS p
    JOIN ${prefix}order AS o ON o.id = p.order_id
    LEFT JOIN (
      SELECT order_id, SUM(amount - COALESCE(balance_amount, 0)) AS amount FROM ${prefix}refund GROUP BY order_id
    ) AS f ON f.order_id = p.order_id
    LEFT JOIN (
      SELECT order_id, SUM(amount) AS amount FROM ${prefix}repayment
      WHERE reason <> 'UNUSABLE_PAYMENT' GROUP BY order_id
    ) AS r ON r.order_id = p.order_id
  WHERE p.reference IS NOT NULL
) AS back
WHERE back.amount > 0;

DELETE FROM ${prefix}command_key WHERE command = 'confirm';

ALTER TABLE ${prefix}balance_history ADD COLUMN IF NOT EXISTS reason VARCHAR(255);
ALTER TABLE ${prefix}product_details ADD COLUMN IF NOT EXISTS counted_at TIMESTAMP(6) WITH TIME ZONE;
ALTER TABLE ${prefix}stock_adjustment ADD COLUMN IF NOT EXISTS order_id BIGINT;
ALTER TABLE ${prefix}stock_adjustment ADD COLUMN IF NOT EXISTS reason VARCHAR(255);
CREATE INDEX IF NOT EXISTS ${prefix}stock_adjustment_created_at ON ${prefix}stock_adjustment (product_detail_id, created_at, id);
CREATE INDEX IF NOT EXISTS ${prefix}order_item_created_at ON ${prefix}order_item (product_detail_id, created_at, id);
-- What came back into stock before the table told it.
INSERT INTO ${prefix}stock_adjustment (id, product_detail_id, units, created_at, order_id)
SELECT i.id, i.product_detail_id,
  i.restocked + CASE o.status WHEN 'CANCELLED' THEN i.quantity - i.refunded ELSE 0 END,
  DATEADD(MICROSECOND, 1, CASE o.status WHEN 'CANCELLED' THEN o.modified_at ELSE i.modified_at END), o.id
FROM ${prefix}order_item AS i JOIN ${prefix}order AS o ON o.id = i.order_id
WHERE (i.restocked > 0 OR (o.status = 'CANCELLED' AND i.quantity > i.refunded))
  AND NOT EXISTS (SELECT 1 FROM ${prefix}stock_adjustment AS done WHERE done.id = i.id);

INSERT INTO ${prefix}schema_version (version, installed_at)
SELECT 5, CURRENT_TIMESTAMP WHERE NOT EXISTS (SELECT 1 FROM ${prefix}schema_version WHERE version = 5);
