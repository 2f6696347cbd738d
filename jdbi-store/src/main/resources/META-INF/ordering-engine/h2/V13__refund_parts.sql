-- Refunded fees and price reductions. It only adds, so processes of version 12 keep running.

CREATE TABLE IF NOT EXISTS ${prefix}refund_part (
  id BIGINT NOT NULL,
  order_id BIGINT NOT NULL,
  refund_id BIGINT,
  order_item_id BIGINT,
  amount BIGINT NOT NULL,
  created_at TIMESTAMP(6) WITH TIME ZONE NOT NULL,
  CONSTRAINT ${prefix}refund_part_pk PRIMARY KEY (id),
  CONSTRAINT ${prefix}refund_part_order_id_fk FOREIGN KEY (order_id) REFERENCES ${prefix}order (id)
);
CREATE INDEX IF NOT EXISTS ${prefix}refund_part_order_id ON ${prefix}refund_part (order_id, id);

INSERT INTO ${prefix}schema_version (version, installed_at)
SELECT -13, CURRENT_TIMESTAMP WHERE NOT EXISTS (SELECT 1 FROM ${prefix}schema_version WHERE version = -13);
