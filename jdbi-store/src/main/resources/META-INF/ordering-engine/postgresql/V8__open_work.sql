-- Write-offs, and the indexes of daily totals and open work. It only adds, so processes of version 7 keep running.

CREATE TABLE IF NOT EXISTS ${prefix}write_off (
  id BIGINT NOT NULL,
  order_id BIGINT NOT NULL,
  amount BIGINT NOT NULL,
  reversals BIGINT NOT NULL,
  created_at TIMESTAMP(6) WITH TIME ZONE NOT NULL,
  CONSTRAINT ${prefix}write_off_pk PRIMARY KEY (id),
  CONSTRAINT ${prefix}write_off_order_id_fk FOREIGN KEY (order_id) REFERENCES ${prefix}order (id)
);
CREATE INDEX IF NOT EXISTS ${prefix}write_off_order_id ON ${prefix}write_off (order_id, id);

-- Marks the orders that look like open work, but have nothing to ship and nothing due. The version skips concurrent changes.
UPDATE ${prefix}order AS t SET open_payments = 0 FROM (SELECT o.id, o.version FROM ${prefix}order AS o
  WHERE o.open_payments IS NULL AND (o.outside_amount IS NOT NULL OR (o.status = 'PAID' AND o.shipped_at IS NULL))
    AND CASE o.status WHEN 'CANCELLED' THEN o.outside_amount + COALESCE(o.settled_amount, 0) >= 0 WHEN 'PAID' THEN
      (o.shipped_at IS NOT NULL OR (SELECT SUM(i.quantity - i.refunded) FROM ${prefix}order_item AS i WHERE i.order_id = o.id) = 0)
      AND (o.outside_amount IS NULL OR o.payment_amount - COALESCE(o.chosen_balance_amount, o.balance_amount, 0) <= CASE
        WHEN (SELECT COUNT(*) FROM ${prefix}repayment AS r WHERE r.order_id = o.id
          AND (r.kind LIKE '%REVERSAL' OR (r.kind IS NULL AND r.movement IS NOT NULL))) > 0
        THEN o.outside_amount + COALESCE(o.settled_amount, 0)
        ELSE (SELECT SUM(p.received) FROM ${prefix}outside_payment AS p WHERE p.order_id = o.id AND NOT p.is_refused) END) END) AS c
WHERE t.id = c.id AND t.version = c.version AND t.open_payments IS NULL;

CREATE INDEX IF NOT EXISTS ${prefix}refund_created_at ON ${prefix}refund (created_at);

CREATE INDEX IF NOT EXISTS ${prefix}order_change_created_at ON ${prefix}order_change (created_at);

CREATE INDEX IF NOT EXISTS ${prefix}repayment_done_at ON ${prefix}repayment (done_at) WHERE done_at IS NOT NULL;

CREATE INDEX IF NOT EXISTS ${prefix}repayment_failed_at ON ${prefix}repayment (failed_at) WHERE failed_at IS NOT NULL;

CREATE INDEX IF NOT EXISTS ${prefix}payment_paid_at ON ${prefix}payment (paid_at) WHERE paid_at IS NOT NULL;

CREATE INDEX IF NOT EXISTS ${prefix}payment_refunded ON ${prefix}payment (modified_at) WHERE status IN ('PARTLY_REFUNDED', 'REFUNDED');

CREATE INDEX IF NOT EXISTS ${prefix}outside_payment_created_at ON ${prefix}outside_payment (created_at) WHERE created_at <> modified_at;

CREATE INDEX IF NOT EXISTS ${prefix}outside_payment_modified_at ON ${prefix}outside_payment (modified_at);

CREATE INDEX IF NOT EXISTS ${prefix}balance_history_time ON ${prefix}balance_history (created_at);

CREATE INDEX IF NOT EXISTS ${prefix}order_to_ship ON ${prefix}order (created_at, id) WHERE open_payments IS NULL AND outside_amount IS NULL AND status = 'PAID' AND shipped_at IS NULL;

CREATE INDEX IF NOT EXISTS ${prefix}order_irregular ON ${prefix}order (created_at) WHERE open_payments IS NULL AND outside_amount IS NOT NULL OR open_payments > 0;

INSERT INTO ${prefix}schema_version (version, installed_at)
SELECT -8, CURRENT_TIMESTAMP WHERE NOT EXISTS (SELECT 1 FROM ${prefix}schema_version WHERE version = -8);
