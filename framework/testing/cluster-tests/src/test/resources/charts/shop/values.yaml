image: shop:1
annotations: {}
