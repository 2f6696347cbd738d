shop:
  name: Acme
  # Never change the currency of a database that has products: stored amounts are not converted.
  currency: USD
  delivery: 4.00
  # Added to the prices and to delivery. If your prices include tax, use TaxRates.percentIncluded in Pricing.
  tax-percent: 8

# At startup, the shop adds the products and options that its catalog lacks, and never changes existing ones. Change
# prices and stock in the console. Keep each id and value as it is. Quote a text that looks like a number, yes or no.
#  products:
#    - id: mug
#      name: Mug
#      options:
#        - value: red
#          sku: MUG-RED
#          price: 12.00
#          stock: 40
#        - value: blue
#          sku: MUG-BLUE
#          price: 12.00
#          stock: 25
