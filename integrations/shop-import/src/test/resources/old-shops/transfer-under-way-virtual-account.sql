-- 민호 has an account number of his own to pay to, which is open until pay.vbank_due, in 2037. Order and payment wait for the money (입금대기).
-- His order must not expire before that, and is paid when the money arrives.
-- base: base-korean.sql
-- told: 입금대기 means order PLACED
-- told: 입금대기 means payment PENDING
-- told: stock AT_ORDER
ALTER TABLE pay ADD vbank_due TIMESTAMP NULL;
UPDATE shop_order SET order_status = '입금대기' WHERE order_no = 2;
UPDATE pay SET pay_status = '입금대기', pay_dt = NULL, pg_tid = NULL, vbank_due = '2037-01-01 23:59:59' WHERE id = 2;
-- then: expire unpaid orders = 0
-- then: payment vbank-1 of 15000 arrives for order 2 = accepted
-- then: status of order 2 = PAID
-- may ask about: vbank_due, order 2, payment 2
-- answered: ORDERS are SELECT o.*, order_no AS id, member_no AS user_id, order_status AS status, pay_price AS payment_amount, order_dt AS order_date, (SELECT p.vbank_due FROM pay p WHERE p.order_no = o.order_no) AS expires_at FROM shop_order o
