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
        @JsonPropertyDescription("The client URLs of its members, such as https://10.0.0.1:2379."
                + " A snapshot is taken from one of them: the first that answers.")
        List<@NotBlank String> endpoints,

        @JsonPropertyDescription("A Secret with ca.crt, tls.crt and tls.key for TLS,"
                + " and with username and password if etcd has authentication enabled.")
        @Nullable
        LocalObjectReference secretRef) {}
