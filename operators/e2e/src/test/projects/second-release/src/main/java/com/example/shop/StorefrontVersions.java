package com.example.shop;

import io.davit.operator.Conversion;
import org.springframework.stereotype.Component;

@Component
class StorefrontVersions implements Conversion<Storefront, StorefrontV2> {

    @Override
    public StorefrontV2 fromStored(Storefront v1) {
        StorefrontV2 v2 = new StorefrontV2();
        v2.setSpec(new StorefrontV2.Spec(v1.getSpec().title(), v1.getSpec().theme()));
        return v2;
    }

    @Override
    public Storefront toStored(StorefrontV2 v2) {
        Storefront v1 = new Storefront();
        v1.setSpec(new Storefront.Spec(v2.getSpec().heading(), v2.getSpec().theme()));
        return v1;
    }
}
