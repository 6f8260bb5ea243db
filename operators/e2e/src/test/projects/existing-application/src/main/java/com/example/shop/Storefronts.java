package com.example.shop;

import io.davit.operator.Desired;
import io.davit.operator.External;
import io.davit.operator.Operator;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import org.springframework.transaction.annotation.Transactional;

@Operator(selector = "region=${shop.region}")
class Storefronts {

    private final Products products;

    Storefronts(Products products) {
        this.products = products;
    }

    @External(every = "${shop.refresh:5m}", keep = true)
    @Transactional(readOnly = true)
    Long productCount(Storefront storefront) {
        return products.count();
    }

    @Desired
    ConfigMap settings(Storefront storefront, Long productCount) {
        return new ConfigMapBuilder()
                .addToData("title", storefront.getSpec().title())
                .addToData("products", productCount.toString())
                .build();
    }
}
