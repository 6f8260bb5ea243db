package io.davit.builtin.config;

import io.davit.builtin.kind.BuiltInKind;
import java.util.List;

/** Declares ConfigMap and Secret. */
public final class ConfigKinds {

    private ConfigKinds() {}

    public static List<BuiltInKind> all() {
        return List.of(
                BuiltInKind.of("v1", "ConfigMap", "configmaps")
                        .namespaced()
                        .shortNames("cm")
                        .columns(ConfigColumns::forConfigMaps)
                        .fullMetadataChecks(1)
                        .finalizerChecks(2)
                        .withStrategy(new ConfigMapStrategy()),
                BuiltInKind.of("v1", "Secret", "secrets")
                        .namespaced()
                        .selectableFields("type")
                        .columns(ConfigColumns::forSecrets)
                        .fullMetadataChecks(1)
                        .finalizerChecks(2)
                        .withStrategy(new SecretStrategy()));
    }
}
