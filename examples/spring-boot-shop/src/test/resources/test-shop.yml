shop:
  name: Acme
  currency: USD
  delivery: 4.00
  tax-percent: 8
  tax-included: false
  countries: [US, NO]
