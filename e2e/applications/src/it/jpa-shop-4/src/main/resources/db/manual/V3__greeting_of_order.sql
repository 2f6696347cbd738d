ALTER TABLE greeting ADD FOREIGN KEY (order_id) REFERENCES ordering_order (id);
