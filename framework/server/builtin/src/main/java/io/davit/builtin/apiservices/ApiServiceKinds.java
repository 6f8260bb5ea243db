package io.davit.builtin.apiservices;

import io.davit.builtin.kind.BuiltInKind;
import java.time.Clock;
import java.util.List;

/** Declares the APIService kind. */
public final class ApiServiceKinds {

    private ApiServiceKinds() {}

    public static List<BuiltInKind> all() {
        return List.of(BuiltInKind.of("apiregistration.k8s.io/v1", "APIService", "apiservices")
                .categories("api-extensions")
                .subresource("status")
                .columns(ApiServiceColumns::forApiServices)
                .withStrategy(new ApiServiceStrategy(Clock.systemUTC())));
    }
}
