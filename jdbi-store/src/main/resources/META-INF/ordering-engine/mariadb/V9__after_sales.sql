-- Facts after the sale. It only adds, so processes of version 8 keep running.

CREATE TABLE IF NOT EXISTS ${prefix}write_off_end (
  id BIGINT NOT NULL,
  order_id BIGINT NOT NULL,
  write_off_id BIGINT NOT NULL,
  created_at DATETIME(6) NOT NULL,
  CONSTRAINT ${prefix}write_off_end_pk PRIMARY KEY (id),
  INDEX ${prefix}write_off_end_order_id (order_id, id),
  CONSTRAINT ${prefix}write_off_end_order_id_fk FOREIGN KEY (order_id) REFERENCES ${prefix}order (id)
) ENGINE = InnoDB, CHARACTER SET = utf8mb4, COLLATE = utf8mb4_nopad_bin;

INSERT IGNORE INTO ${prefix}schema_version (version, installed_at) VALUES (-9, UTC_TIMESTAMP(6));
