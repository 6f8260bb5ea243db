package io.davit.crds.etcd;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotEmpty;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The connection settings of an etcd cluster. */
public record EtcdConnection(
        @NotEmpty
        @JsonPropertyDescription("The client URLs of the etcd members, such as https://10.0.0.1:2379. A snapshot"
                + " is taken from the first member that responds.")
        List<@NotBlank String> endpoints,

        @JsonPropertyDescription("A Secret in this namespace with the keys ca.crt, tls.crt and tls.key for TLS,"
                + " and username and password if etcd has authentication enabled.")
        @Nullable
        LocalObjectReference secretRef) {}
