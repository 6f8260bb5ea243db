package io.davit.bench.operator;

import io.davit.operator.Desired;
import io.davit.operator.Operator;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;

/** The annotated operator. */
@Operator
final class Parcels {

    @Desired
    ConfigMap label(Parcel parcel) {
        return new ConfigMapBuilder()
                .addToData("address", parcel.getSpec().address())
                .build();
    }
}
