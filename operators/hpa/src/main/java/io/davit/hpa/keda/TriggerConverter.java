package io.davit.hpa.keda;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.hpa.http.Endpoint;
import io.davit.hpa.kafka.BrokerAddress;
import io.davit.hpa.redis.RedisServer;
import java.math.BigDecimal;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/** Adds a KEDA trigger to an Autoscaler's spec, as a metric, a schedule or a trigger. */
final class TriggerConverter {

    private final ConversionContext context;
    private final KedaFieldReader source;
    private final KedaFieldReader metadata;
    private final ObjectNode spec;

    TriggerConverter(ConversionContext context, KedaFieldReader source, ObjectNode spec) {
        this.context = context;
        this.source = source;
        this.metadata = source.readObject("metadata");
        this.spec = spec;
    }

    void convert() {
        String type = source.readRequiredString("type");
        String name = source.readString("name", type);
        source.consume("useCachedMetrics"); // each trigger is read once per polling interval
        switch (type) {
            case "cpu", "memory" -> convertResource(type);
            case "cron" -> convertSchedule();
            case "prometheus" -> convertTrigger(name, this::convertPrometheus);
            case "metrics-api" -> convertTrigger(name, this::convertHttp);
            case "kafka", "apache-kafka" -> convertTrigger(name, this::convertKafka);
            case "redis" -> convertTrigger(name, this::convertRedisList);
            case "redis-streams" -> convertTrigger(name, this::convertRedisStream);
            case "rabbitmq" -> convertTrigger(name, this::convertRabbitMq);
            default -> {
                source.addError(
                        "type",
                        "'%s' is not supported: read the value with a prometheus or http trigger".formatted(type));
                source.consumeRemainingFields();
            }
        }
    }

    private ObjectNode addListItem(String list, int limit) {
        if (spec.path(list).size() == limit) {
            source.addError("type", "an Autoscaler has at most %d %s".formatted(limit, list));
        }
        return spec.withArrayProperty(list).addObject();
    }

    private void convertResource(String name) {
        ObjectNode metric = addListItem("metrics", 16);
        ObjectNode resource = metadata.has("containerName")
                ? metric.put("type", "ContainerResource")
                        .putObject("containerResource")
                        .put("container", metadata.readRequiredString("containerName"))
                : metric.put("type", "Resource").putObject("resource");
        String type = source.readString("metricType", metadata.readString("type", ""));
        String value = metadata.readRequiredString("value");
        ObjectNode target = resource.put("name", name).putObject("target").put("type", type);
        switch (type) {
            case "Utilization" -> target.put("averageUtilization", metadata.readNonNegativeInt("value", 1));
            case "AverageValue" -> target.put("averageValue", value);
            default -> source.addError("metricType", "must be Utilization or AverageValue");
        }
    }

    private void convertSchedule() {
        metadata.readRequiredString("desiredReplicas");
        source.consume("metricType");
        int replicas = metadata.readNonNegativeInt("desiredReplicas", 1);
        if (replicas == 0) {
            metadata.addError(
                    "desiredReplicas", "0 has no effect, because the highest replica count wins: remove the trigger");
        }
        addListItem("schedules", 32)
                .put("start", metadata.readRequiredString("start"))
                .put("end", metadata.readRequiredString("end"))
                .put("timeZone", metadata.readRequiredString("timezone"))
                .put("replicas", replicas);
    }

    private void convertTrigger(String desired, BiConsumer<ObjectNode, AuthenticationConverter> converter) {
        String base = desired.replaceAll("[^-A-Za-z0-9_.]", "-");
        base = base.matches("[A-Za-z0-9].{0,59}") ? base : "trigger";
        Set<String> used = spec.path("triggers")
                .valueStream()
                .map(each -> each.path("name").asText())
                .collect(Collectors.toSet());
        String name = base;
        for (int number = 2; used.contains(name); number++) {
            name = base + "-" + number;
        }
        ObjectNode trigger = addListItem("triggers", 8).put("name", name);
        AuthenticationConverter authentication = new AuthenticationConverter(context, source);
        converter.accept(trigger, authentication);
        authentication.addSecretRefTo(trigger, spec.path("triggers").size());
        metadata.ignoreWithWarning(
                "unsafeSsl", "the certificate is always verified, so add its CA to the Secret as ca.crt");
        metadata.ignoreWithWarning("timeout", "the operator's davit.hpa.trigger-timeout applies");
    }

    private void convertTarget(ObjectNode trigger, String field, String fallback, String activation) {
        String type = source.readString("metricType", "AverageValue");
        if (!type.equals("AverageValue") && (!type.equals("Value") || trigger.has("kafka"))) {
            source.addError("metricType", type + " is not supported for this trigger");
        }
        String value = metadata.readQuantity(field, fallback);
        if (new BigDecimal(value).signum() <= 0) {
            metadata.addError(field, "must be positive");
        }
        trigger.putObject("target").put(type.equals("Value") ? "value" : "averageValue", value);
        if (metadata.has(activation)) {
            trigger.put("activationThreshold", metadata.readQuantity(activation, "0"));
        }
    }

    private void convertUrl(ObjectNode trigger, String field, Map<String, String> parameters) {
        StringBuilder url = new StringBuilder(metadata.readString(field, ""));
        parameters.forEach((name, value) -> url.append(url.indexOf("?") < 0 ? '?' : '&')
                .append(URLEncoder.encode(name, StandardCharsets.UTF_8))
                .append('=')
                .append(URLEncoder.encode(value, StandardCharsets.UTF_8)));
        try {
            context.triggerEndpoints.add(
                    new Endpoint(Endpoint.parseUrl(url.toString()), Map.of(), Endpoint.Tls.DEFAULT).toString());
        } catch (IllegalArgumentException e) {
            metadata.addError(field, String.valueOf(e.getMessage()));
        }
        trigger.put("url", url.toString());
    }

    private void convertPrometheus(ObjectNode trigger, AuthenticationConverter authentication) {
        Map<String, String> parameters = metadata.readKeyValuePairs("queryParameters");
        if (metadata.has("namespace")) {
            parameters.put("namespace", metadata.readRequiredString("namespace"));
        }
        convertUrl(trigger, "serverAddress", parameters);
        String query = metadata.readRequiredString("query");
        boolean isNeverEmpty =
                query.endsWith("or vector(0)") || query.startsWith("scalar(") || query.matches("[0-9.]+");
        boolean ignoresNullValues = metadata.readBoolean("ignoreNullValues", true);
        if (ignoresNullValues && !isNeverEmpty) {
            // No operator has a lower precedence, but a comment extends to the end of its line.
            query += (query.contains("#") ? "\n" : " ") + "or vector(0)";
            metadata.warn(
                    "query",
                    "an empty result means zero, as in KEDA: remove 'or vector(0)' to keep the replicas instead");
        }
        trigger.putObject("prometheus").put("query", query);
        if (ignoresNullValues) {
            trigger.withObjectProperty("prometheus").put("nonFiniteAsZero", true);
        }
        convertTarget(trigger, "threshold", "", "activationThreshold");
        metadata.consume("metricName"); // it only named the external metric
        Map<String, String> headers = metadata.readKeyValuePairs("customHeaders");
        if (metadata.has("cortexOrgID")) {
            headers.put("X-Scope-OrgID", metadata.readRequiredString("cortexOrgID"));
        }
        headers.forEach((name, value) -> trigger.withObjectProperty("headers").put(name, value));
        authentication.mapOptionalParameter("ca", "ca.crt");
        for (String mode : metadata.readCommaSeparated("authModes")) {
            switch (mode) {
                case "bearer" -> authentication.mapRequiredParameter("bearerToken", "token");
                case "basic" -> authentication.mapPassword();
                case "tls" -> authentication.mapCertificate();
                case "custom" ->
                    authentication.mapRequiredParameter(
                            "customAuthValue", "header." + authentication.readParameter("customAuthHeader", ""));
                default -> metadata.addError("authModes", mode + " is not supported");
            }
        }
    }

    private void convertHttp(ObjectNode trigger, AuthenticationConverter authentication) {
        convertUrl(trigger, "url", Map.of());
        if (!metadata.readString("format", "json").equals("json")) {
            metadata.addError("format", "only json is supported");
        }
        String location = metadata.readRequiredString("valueLocation");
        if (location.replace("\\.", "").matches(".*[#*?@|!\\[{\\\\].*")) {
            metadata.addError("valueLocation", "only a path of keys and indexes can become a JSON Pointer");
        }
        trigger.putObject("http")
                .put(
                        "jsonPointer",
                        "/"
                                + location.replace("~", "~0")
                                        .replace("/", "~1")
                                        .replaceAll("(?<!\\\\)\\.", "/")
                                        .replace("\\.", "."));
        convertTarget(trigger, "targetValue", "", "activationTargetValue");
        authentication.mapOptionalParameter("ca", "ca.crt");
        if (!metadata.readString("method", "header").equals("header")) {
            metadata.addError("method", "an API key can only be sent in a header");
        }
        for (String mode : metadata.readCommaSeparated("authMode")) {
            switch (mode) {
                case "bearer" -> authentication.mapRequiredParameter("token", "token");
                case "basic" -> authentication.mapPassword();
                case "tls" -> authentication.mapCertificate();
                case "apiKey" ->
                    authentication.mapRequiredParameter(
                            "apiKey", "header." + metadata.readString("keyParamName", "X-API-KEY"));
                default -> metadata.addError("authMode", mode + " is not supported");
            }
        }
    }

    private void convertKafka(ObjectNode trigger, AuthenticationConverter authentication) {
        ObjectNode kafka = trigger.putObject("kafka");
        metadata.readRequiredString("bootstrapServers");
        for (String server : metadata.readCommaSeparated("bootstrapServers")) {
            try {
                context.triggerEndpoints.add("kafka://" + BrokerAddress.parse(server));
            } catch (IllegalArgumentException e) {
                metadata.addError("bootstrapServers", String.valueOf(e.getMessage()));
            }
            kafka.withArrayProperty("bootstrapServers").add(server);
        }
        kafka.put("consumerGroup", metadata.readRequiredString("consumerGroup"));
        metadata.readCommaSeparated("topic")
                .forEach(topic -> kafka.withArrayProperty("topics").add(topic));
        kafka.put("offsetResetPolicy", metadata.readString("offsetResetPolicy", "latest"));
        if (metadata.readBoolean("allowIdleConsumers", false)) {
            kafka.put("allowIdleConsumers", true);
        }
        convertTarget(trigger, "lagThreshold", "10", "activationLagThreshold");
        metadata.consume("version"); // the same requests work with every version
        metadata.ignoreWithWarning("scaleToZeroOnInvalidOffset", "a partition without a committed offset has lag");
        metadata.ignoreWithWarning("excludePersistentLag", "the lag of a stuck partition counts");
        metadata.ignoreWithWarning("limitToPartitionsWithLag", "the count of all partitions limits the replicas");
        metadata.ignoreWithWarning(
                "ensureEvenDistributionOfPartitions", "the replica count need not divide the partition count");
        convertKafkaSecurity(kafka, authentication);
    }

    private void convertKafkaSecurity(ObjectNode kafka, AuthenticationConverter authentication) {
        switch (metadata.has("tls")
                ? metadata.readRequiredString("tls")
                : authentication.readParameter("tls", "disable")) {
            case "disable" -> kafka.put("tls", false);
            case "enable" -> authentication.mapOptionalTls();
            default -> metadata.addError("tls", "must be enable or disable");
        }
        switch (metadata.has("sasl")
                ? metadata.readRequiredString("sasl")
                : authentication.readParameter("sasl", "none")) {
            case "none" -> {}
            case "plaintext" -> kafka.put("sasl", "PLAIN");
            case "scram_sha256" -> kafka.put("sasl", "SCRAM-SHA-256");
            case "scram_sha512" -> kafka.put("sasl", "SCRAM-SHA-512");
            default -> metadata.addError("sasl", "only plaintext, scram_sha256 and scram_sha512 are supported");
        }
        if (kafka.has("sasl")) {
            authentication.mapPassword();
        }
    }

    private void convertRedisList(ObjectNode trigger, AuthenticationConverter authentication) {
        convertRedisServer(trigger, authentication);
        trigger.putObject("redis").put("key", metadata.readRequiredString("listName"));
        convertTarget(trigger, "listLength", "5", "activationListLength");
    }

    private void convertRedisStream(ObjectNode trigger, AuthenticationConverter authentication) {
        convertRedisServer(trigger, authentication);
        ObjectNode redis = trigger.putObject("redis").put("key", metadata.readRequiredString("stream"));
        String target = "streamLength";
        if (metadata.has("consumerGroup")) {
            redis.put("consumerGroup", metadata.readRequiredString("consumerGroup"));
            target = metadata.readNonNegativeInt("lagCount", 0) > 0 ? "lagCount" : "pendingEntriesCount";
            metadata.warn(
                    target,
                    "now applies to the sum of undelivered and pending entries, so that either wakes a consumer");
        }
        convertTarget(trigger, target, "5", "activationLagCount");
        List.of("streamLength", "lagCount", "pendingEntriesCount")
                .forEach(metadata::consume); // KEDA also uses only one
    }

    private void convertRedisServer(ObjectNode trigger, AuthenticationConverter authentication) {
        authentication.addFromMetadata(metadata, "address", "host", "port", "username", "password");
        String address = authentication.has("address")
                ? authentication.readParameter("address", "")
                : authentication.readParameter("host", "") + ":" + authentication.readParameter("port", "6379");
        boolean hasTls = metadata.readBoolean(
                "enableTLS", authentication.readParameter("tls", "").equals("enable"));
        String url =
                (hasTls ? "rediss://" : "redis://") + address + "/" + metadata.readNonNegativeInt("databaseIndex", 0);
        try {
            context.triggerEndpoints.add(RedisServer.parseUrl(url).toString());
        } catch (IllegalArgumentException e) {
            metadata.addError("address", "must be a host and a port");
        }
        trigger.put("url", url);
        authentication.mapOptionalParameter("username", "username");
        authentication.mapOptionalParameter("password", "password");
        authentication.mapOptionalTls();
    }

    private void convertRabbitMq(ObjectNode trigger, AuthenticationConverter authentication) {
        authentication.addFromMetadata(metadata, "host", "vhostName", "username", "password");
        RabbitMqUrl server =
                authentication.peekParameter("host").flatMap(RabbitMqUrl::parse).orElse(null);
        if (server == null) {
            metadata.addError("host", "must be an AMQP or HTTP URL");
            source.consumeRemainingFields();
            return;
        }
        String url = server.queueUrl(
                authentication.readParameter("vhostName", ""), metadata.readRequiredString("queueName"));
        context.triggerEndpoints.add(url);
        boolean countsOnlyReady = metadata.readBoolean("excludeUnacknowledged", false) || server.isAmqp();
        trigger.put("url", url).putObject("http").put("jsonPointer", countsOnlyReady ? "/messages_ready" : "/messages");
        if (server.isAmqp()) {
            metadata.warn(
                    "host",
                    "becomes the management API at %s: check the port, and give the user the tag management"
                            .formatted(server));
        }
        if (!metadata.readString("mode", "QueueLength").equals("QueueLength")) {
            metadata.addError("mode", "only QueueLength is supported: read a rate with a prometheus trigger");
        }
        if (metadata.readBoolean("useRegex", false)) {
            metadata.addError("useRegex", "is not supported: add a trigger for each queue");
        }
        convertTarget(trigger, metadata.has("queueLength") ? "queueLength" : "value", "20", "activationValue");
        // The URL tells the protocol, and the others do not affect the length of one queue.
        List.of("protocol", "metricName", "connectionName", "operation", "pageSize")
                .forEach(metadata::consume);
        convertRabbitMqCredentials(server, authentication);
    }

    private static void convertRabbitMqCredentials(RabbitMqUrl server, AuthenticationConverter authentication) {
        if (authentication.has("username")) {
            authentication.mapPassword();
        } else if (server.host().getRawUserInfo() != null) {
            authentication.mapRequiredParameter("host", "connection-url");
        }
        authentication.ignoreParameter("host");
        authentication.ignoreParameter("tls");
        authentication.mapOptionalTls();
    }
}
