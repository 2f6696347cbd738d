-- The metadata of orders, and an index of open work. It only adds, so processes of version 9 keep running.

-- There is no foreign key to the order, because checking it for every row slows down each checkout.
CREATE TABLE IF NOT EXISTS ${prefix}order_metadata (
  id BIGINT NOT NULL,
  order_id BIGINT NOT NULL,
  metadata_key VARCHAR(40) COLLATE "C",
  metadata_value VARCHAR(500),
  created_at TIMESTAMP(6) WITH TIME ZONE NOT NULL,
  CONSTRAINT ${prefix}order_metadata_pk PRIMARY KEY (id)
);
CREATE INDEX IF NOT EXISTS ${prefix}order_metadata_order_id ON ${prefix}order_metadata (order_id);

CREATE INDEX IF NOT EXISTS ${prefix}order_over_refunded ON ${prefix}order (created_at) WHERE outside_amount < 0;

INSERT INTO ${prefix}schema_version (version, installed_at)
SELECT -10, CURRENT_TIMESTAMP WHERE NOT EXISTS (SELECT 1 FROM ${prefix}schema_version WHERE version = -10);
