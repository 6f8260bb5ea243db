package io.davit.crds.autoscaling;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.Quantity;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A metric of an {@link Autoscaler} that the operator reads from its source, without a metrics API. */
@ValidationRule(
        value =
                "[has(self.prometheus), has(self.http), has(self.kafka), has(self.redis), has(self.custom)].filter(x, x).size() == 1",
        message = "specify exactly one of prometheus, http, kafka, redis and custom")
@ValidationRule(
        value =
                "has(self.url) || has(self.kafka) || has(self.custom) || has(self.prometheus) && !has(self.headers) && !has(self.secretRef)",
        message = "url is required with http, redis, headers or secretRef")
@ValidationRule(
        value = "!has(self.kafka) || !has(self.url) && !has(self.headers) && has(self.target.averageValue)",
        message = "kafka requires target.averageValue, and takes neither url nor headers")
@ValidationRule(value = "!has(self.redis) || !has(self.headers)", message = "redis does not support headers")
@ValidationRule(value = "!has(self.secretKeys) || has(self.secretRef)", message = "secretKeys requires secretRef")
public record Trigger(
        @NotNull
        @Size(max = 63)
        @Pattern(regexp = "[A-Za-z0-9][-A-Za-z0-9_.]*")
        @JsonPropertyDescription("The name of the trigger, unique within the Autoscaler.")
        String name,

        @JsonPropertyDescription("Reads the value with a PromQL query.") @Nullable
        Prometheus prometheus,

        @JsonPropertyDescription("Reads the value from the JSON response to a GET request.") @Nullable
        Http http,

        @JsonPropertyDescription("Reads the value with a TriggerSource bean of the operator.") @Nullable
        Custom custom,

        @Size(max = 2048)
        @JsonPropertyDescription(
                "The URL of the server, which the operator's allowlist must permit. For a PromQL query, it defaults to the operator's Prometheus.")
        @Nullable
        String url,

        @Size(max = 16) @JsonPropertyDescription("Request headers, such as X-Scope-OrgID.") @Nullable
        Map<String, String> headers,

        @JsonPropertyDescription(
                "A Secret in this namespace with the label hpa.davit.io/credentials=true. Its keys are token,"
                        + " username and password, connection-url, ca.crt, tls.crt and tls.key, and header.NAME.")
        @Nullable
        LocalObjectReference secretRef,

        @NotNull @JsonPropertyDescription("The value to maintain.")
        Target target,

        @JsonPropertyDescription("The value above which the trigger activates the workload. Defaults to 0.") @Nullable
        Quantity activationThreshold,

        @JsonPropertyDescription("Reads the lag of a Kafka consumer group.") @Nullable
        Kafka kafka,

        @Size(max = 16)
        @JsonPropertyDescription(
                "The keys of the Secret by their use, such as {token: api-key}. If set, its other keys are ignored.")
        @Nullable
        Map<String, String> secretKeys,

        @JsonPropertyDescription(
                "Reads the backlog of a Redis list or stream. The url has the form rediss://HOST:PORT/DATABASE, or redis:// without TLS.")
        @Nullable
        Redis redis) {

    public record Prometheus(
            @NotBlank
            @Size(max = 8192)
            @JsonPropertyDescription("An instant query. The values of its series are added up.")
            String query,

            @JsonPropertyDescription("If true, NaN and infinite values count as zero instead of as missing data.")
            @Nullable
            Boolean nonFiniteAsZero) {}

    public record Http(
            @NotNull
            @Size(max = 1024)
            @Pattern(regexp = "(/.*)?")
            @JsonPropertyDescription(
                    "The JSON Pointer (RFC 6901) to a number in the response, such as /queues/0/messages.")
            String jsonPointer) {}

    public record Kafka(
            @NotNull
            @Size(min = 1, max = 16)
            @JsonPropertyDescription(
                    "The brokers to contact first, as host:port. The operator's allowlist must permit every broker.")
            List<String> bootstrapServers,

            @NotBlank @Size(max = 255) @JsonPropertyDescription("The ID of the consumer group.")
            String consumerGroup,

            @Size(max = 64)
            @JsonPropertyDescription("The topics. Defaults to those for which the group has committed offsets.")
            @Nullable
            List<String> topics,

            @JsonPropertyDescription("Whether the brokers use TLS. Defaults to true.")
            boolean tls,

            @Pattern(regexp = "PLAIN|SCRAM-SHA-256|SCRAM-SHA-512")
            @JsonPropertyDescription(
                    "The SASL mechanism for the Secret's username and password: PLAIN, SCRAM-SHA-256 or SCRAM-SHA-512.")
            @Nullable
            String sasl,

            @Pattern(regexp = "earliest|latest")
            @JsonPropertyDescription(
                    "The consumers' auto.offset.reset: earliest (the default) or latest. Without a committed offset, the lag of a partition is its length with earliest. With latest, it is 1 and activates the workload.")
            String offsetResetPolicy,

            @JsonPropertyDescription("If true, the trigger may recommend more replicas than there are partitions.")
            boolean allowIdleConsumers) {

        /** Applies the defaults here, because those in the schema would change an atomic list, which GitOps tools report as drift. */
        @JsonCreator
        static Kafka withDefaults(
                @JsonProperty("bootstrapServers") List<String> bootstrapServers,
                @JsonProperty("consumerGroup") String consumerGroup,
                @JsonProperty("topics") @Nullable List<String> topics,
                @JsonProperty("tls") @Nullable Boolean tls,
                @JsonProperty("sasl") @Nullable String sasl,
                @JsonProperty("offsetResetPolicy") @Nullable String offsetResetPolicy,
                @JsonProperty("allowIdleConsumers") @Nullable Boolean allowIdleConsumers) {
            return new Kafka(
                    bootstrapServers,
                    consumerGroup,
                    topics,
                    Objects.requireNonNullElse(tls, true),
                    sasl,
                    Objects.requireNonNullElse(offsetResetPolicy, "earliest"),
                    Objects.requireNonNullElse(allowIdleConsumers, false));
        }
    }

    public record Redis(
            @NotBlank
            @Size(max = 1024)
            @JsonPropertyDescription(
                    "The key of a list, stream, set, sorted set or hash. A key that does not exist is empty.")
            String key,

            @Size(min = 1, max = 255)
            @JsonPropertyDescription(
                    "A consumer group of the stream. If set, only the entries that it has not acknowledged count.")
            @Nullable
            String consumerGroup) {}

    public record Custom(
            @NotBlank @JsonPropertyDescription("The type of the TriggerSource.")
            String type,

            @JsonPropertyDescription("The parameters of the TriggerSource.") @Nullable
            Map<String, String> parameters) {}

    @ValidationRule(
            value = "has(self.averageValue) != has(self.value)",
            message = "specify exactly one of averageValue and value")
    public record Target(
            @JsonPropertyDescription(
                    "The target per replica, for a value that the replicas share, such as a queue length.")
            @Nullable
            Quantity averageValue,

            @JsonPropertyDescription("The target for the value itself, such as a latency.") @Nullable
            Quantity value) {}
}
