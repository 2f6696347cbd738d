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

CREATE INDEX IF NOT EXISTS ${prefix}refund_created_at ON ${prefix}refund (created_at);

CREATE INDEX IF NOT EXISTS ${prefix}order_change_created_at ON ${prefix}order_change (created_at);

CREATE INDEX IF NOT EXISTS ${prefix}repayment_failed_at ON ${prefix}repayment (failed_at);

CREATE INDEX IF NOT EXISTS ${prefix}order_open ON ${prefix}order (open_payments, outside_amount, status, shipped_at, created_at, id);

INSERT INTO ${prefix}schema_version (version, installed_at)
SELECT -8, CURRENT_TIMESTAMP WHERE NOT EXISTS (SELECT 1 FROM ${prefix}schema_version WHERE version = -8);
