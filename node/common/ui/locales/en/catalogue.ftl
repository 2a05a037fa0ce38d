menu-products = Products
products-with-its-currency = with its currency
products-sold-in = Sold in
products-add-product = Add product
products-there-are-no-products = There are no products yet.
products-product-or-machine = Product or machine
products-price = Price ({ $unit })
products-photo = Photo
products-slot = { $machine }, slot { $slot }
products-put-it-in-slot = Put it in a slot
products-only-empty-slots-are = Only empty slots are offered.
products-there-is-no-such = There is no such product.
products-photo-of = Photo of { $name }
products-it-is-in-no = It is in no machine yet.
products-of-left = { $left } of { $capacity } left
products-all-products = All products
products-price-named = Price: { $why }
products-photo-named = Photo: { $why }
products-saved = Saved { $name }.
barcodes-barcode-barcode-belongs-to = The barcode { $barcode } belongs to { $name } already.
barcodes-bottle-deposit = Bottle deposit
barcodes-bottle-deposit-2 = Bottle deposit: { $why }
barcodes-only-product-with-price = Only a product with a price in a currency can have a deposit.
barcodes-if-it-is-new = If it is a new product, add it under Products first.
barcodes-choose-product = Choose the product
barcodes-which-product-is = Which product is { $barcode }?
barcodes-dismiss = Dismiss
barcodes-unknown-barcodes = Unknown barcodes
barcodes-fridge-now-knows-this = The fridge now knows this barcode as { $name }.
goods-about = about { $sats }
goods-no-exchange-rate = No exchange rate
goods-nothing-in-it = Nothing in it
status-slot-empty = Empty

## Actions

action-barcode-dismiss = Dismiss a barcode
    .done = The barcode is dismissed.
action-product-packaging = Set barcodes and deposit
    .done = The barcodes and the deposit are saved.
action-product-set = Save a product
    .done = Saved the product { $product_name }.
action-slot-restock = Refill a slot
    .done = Updated the stock in slot { $slot } of { $machine_id }.
action-slot-set = Put a product in a slot
    .done = Slot { $slot } of { $machine_id } now sells { $product_id }.

## Search

search-kind-product = product
    .count =
        { $count ->
            [one] { $count } product
           *[other] { $count } products
        }
