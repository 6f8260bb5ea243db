package io.davit.hpa.reading;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.davit.crds.autoscaling.Autoscaler.TriggerStatus;
import io.davit.crds.autoscaling.Trigger;
import io.davit.hpa.connection.ConnectionPool;
import io.davit.hpa.decision.Metrics.MissingException;
import io.davit.hpa.decision.Sample;
import io.davit.hpa.http.BoundedHttpClient;
import io.davit.hpa.http.Endpoint;
import io.davit.hpa.http.EndpointAllowlist;
import io.davit.hpa.kafka.BrokerPool;
import io.davit.hpa.kafka.ConsumerLag;
import io.davit.hpa.prometheus.Prometheus;
import io.davit.hpa.prometheus.PrometheusApi;
import io.davit.hpa.prometheus.QueryResult;
import io.davit.hpa.redis.RedisBacklog;
import io.davit.hpa.redis.RedisConnection;
import io.davit.hpa.trigger.TriggerRequest;
import io.davit.hpa.trigger.TriggerSource;
import io.davit.operator.client.ClusterClient;
import io.davit.operator.client.Messages;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reads the values of an Autoscaler's triggers from their sources. */
public final class TriggerReader implements AutoCloseable {

    private static final ObjectMapper OBJECT_MAPPER = new ObjectMapper();
    private static final int MAX_MESSAGE_LENGTH = 500;
    private static final double MAX_VALUE = Long.MAX_VALUE / 1000.0;

    /** The time for reading the Secret, and for a request to report its own timeout. */
    private static final Duration TIMEOUT_MARGIN = Duration.ofSeconds(5);

    private final EndpointAllowlist allowlist;
    private final BoundedHttpClient http;
    private final BrokerPool brokerPool;
    private final ConnectionPool<RedisConnection> redisPool;
    private final @Nullable Prometheus defaultPrometheus;
    private final Map<String, TriggerSource> sourcesByType;
    private final Duration timeout;
    private final @Nullable Duration maxSampleAge;

    /**
     * @param defaultPrometheus the server for queries without a URL; its credentials are never sent to another one
     * @param maxSampleAge the maximum age of a Prometheus sample; null for no limit
     */
    public TriggerReader(
            EndpointAllowlist allowlist,
            @Nullable Prometheus defaultPrometheus,
            List<TriggerSource> sourcesByType,
            Duration timeout,
            @Nullable Duration maxSampleAge) {
        this.allowlist = allowlist;
        this.defaultPrometheus = defaultPrometheus;
        this.sourcesByType =
                sourcesByType.stream().collect(Collectors.toUnmodifiableMap(TriggerSource::type, source -> source));
        this.timeout = timeout;
        this.maxSampleAge = maxSampleAge;
        this.http = new BoundedHttpClient(allowlist);
        this.brokerPool = new BrokerPool(allowlist, timeout.dividedBy(2));
        this.redisPool = new ConnectionPool<>(allowlist, timeout.dividedBy(2));
    }

    /** Reads all triggers concurrently. A failure is reported in the trigger's status. */
    public List<TriggerStatus> read(ClusterClient api, String namespace, List<Trigger> triggers) {
        List<FutureTask<TriggerStatus>> tasks = triggers.stream()
                .map(trigger -> new FutureTask<>(() -> read(api, namespace, trigger)))
                .toList();
        tasks.forEach(task -> Thread.ofVirtual().name("trigger").start(task));
        long deadline = System.nanoTime() + timeout.plus(TIMEOUT_MARGIN).toNanos();
        List<TriggerStatus> statuses = new ArrayList<>();
        for (int i = 0; i < tasks.size(); i++) {
            try {
                statuses.add(BoundedHttpClient.await(
                        tasks.get(i), Duration.ofNanos(deadline - System.nanoTime()), timeout.plus(TIMEOUT_MARGIN)));
            } catch (MissingException e) {
                statuses.add(new TriggerStatus(
                        triggers.get(i).name(), null, sanitizeMessage(String.valueOf(e.getMessage()))));
            }
        }
        return statuses;
    }

    private TriggerStatus read(ClusterClient api, String namespace, Trigger trigger) throws Exception {
        TriggerCredentials credentials =
                TriggerCredentials.read(api, namespace, trigger.secretRef()).selectKeys(trigger.secretKeys());
        if (trigger.custom() == null) {
            credentials = credentials.withLoginOfConnectionUrl();
        }
        DefaultTriggerRequest request = new DefaultTriggerRequest(namespace, trigger, credentials);
        if (trigger.prometheus() != null) {
            QueryResult raw = request.query(trigger.prometheus().query());
            QueryResult result = (Boolean.TRUE.equals(trigger.prometheus().nonFiniteAsZero())
                            ? raw.withNonFiniteAsZero()
                            : raw)
                    .select(null);
            return toStatus(
                    trigger,
                    result.sum(),
                    Sample.firstIncompleteReason(result.samples()).orElse(null));
        }
        Trigger.Kafka kafka = trigger.kafka();
        if (kafka != null) {
            ConsumerLag lag = ConsumerLag.read(brokerPool, namespace, kafka, credentials.toKafkaSecurity(kafka));
            return new TriggerStatus(
                    trigger.name(),
                    Long.toString(lag.recordCount()),
                    sanitizeMessage(lag.incompleteReason()),
                    kafka.allowIdleConsumers() ? null : lag.partitionCount(),
                    lag.needsConsumer()
                            ? "group %s lacks a valid offset, and would skip new records"
                                    .formatted(kafka.consumerGroup())
                            : null,
                    sanitizeMessage(lag.warning()));
        }
        Trigger.Redis redis = trigger.redis();
        if (redis != null) {
            RedisBacklog backlog = redisPool.exchange(
                    namespace, credentials.toRedisServer(trigger), connection -> RedisBacklog.read(connection, redis));
            return new TriggerStatus(
                    trigger.name(),
                    toDecimal((double) backlog.entryCount()),
                    backlog.incompleteReason(),
                    null,
                    null,
                    backlog.warning());
        }
        if (trigger.http() != null) {
            return toStatus(trigger, extractNumber(request.get(), trigger.http().jsonPointer()), null);
        }
        String type = Objects.requireNonNull(trigger.custom()).type();
        TriggerSource source = sourcesByType.get(type);
        if (source == null) {
            throw new MissingException("the operator has no TriggerSource of type %s, only %s"
                    .formatted(type, new TreeSet<>(sourcesByType.keySet())));
        }
        return toStatus(trigger, source.read(request), null);
    }

    private static TriggerStatus toStatus(Trigger trigger, double value, @Nullable String gap) throws MissingException {
        return new TriggerStatus(trigger.name(), toDecimal(value), sanitizeMessage(gap));
    }

    /** Many servers report an unknown value as -1. */
    private static String toDecimal(double value) throws MissingException {
        if (!Double.isFinite(value) || value < 0) {
            throw new MissingException("the value " + value + " is not a non-negative number");
        }
        // Drops floating-point noise, then rounds up to the smallest quantity, so that some load never becomes none.
        return BigDecimal.valueOf(Math.min(value, MAX_VALUE))
                .round(new MathContext(14))
                .setScale(9, RoundingMode.CEILING)
                .stripTrailingZeros()
                .toPlainString();
    }

    private static @Nullable String sanitizeMessage(@Nullable String text) {
        if (text == null) {
            return null;
        }
        return Messages.redact(
                text.length() <= MAX_MESSAGE_LENGTH ? text : text.substring(0, MAX_MESSAGE_LENGTH) + "…");
    }

    /** The messages do not quote the response, which the Autoscaler's readers may not be allowed to see. */
    private static double extractNumber(String body, String pointer) throws MissingException {
        JsonNode value;
        try {
            value = OBJECT_MAPPER.readTree(body).at(pointer);
        } catch (JsonProcessingException e) {
            throw new MissingException("the response is not JSON");
        }
        if (value.isMissingNode()) {
            throw new MissingException("the response has nothing at '" + pointer + "'");
        }
        double number = value.isNumber() || value.isTextual() ? value.asDouble(Double.NaN) : Double.NaN;
        if (Double.isNaN(number)) {
            throw new MissingException("the value at '" + pointer + "' is not a number");
        }
        return number;
    }

    @Override
    public void close() {
        http.close();
        brokerPool.close();
        redisPool.close();
    }

    private final class DefaultTriggerRequest implements TriggerRequest {

        private final String namespace;
        private final Trigger trigger;
        private final TriggerCredentials credentials;

        DefaultTriggerRequest(String namespace, Trigger trigger, TriggerCredentials credentials) {
            this.namespace = namespace;
            this.trigger = trigger;
            this.credentials = credentials;
        }

        @Override
        public String namespace() {
            return namespace;
        }

        @Override
        public Map<String, String> parameters() {
            Trigger.Custom custom = trigger.custom();
            return custom == null || custom.parameters() == null ? Map.of() : custom.parameters();
        }

        @Override
        public Map<String, String> secret() {
            return credentials.data();
        }

        @Override
        public String get() throws IOException {
            try {
                BoundedHttpClient.Response response =
                        http.forNamespace(namespace).send(endpoint(), null, timeout);
                if (response.status() != 200) {
                    throw new IOException(response.describeStatus());
                }
                return response.body();
            } catch (MissingException e) {
                throw new IOException(e.getMessage(), e);
            }
        }

        QueryResult query(String query) throws MissingException {
            if (trigger.url() != null) {
                return new PrometheusApi(http.forNamespace(namespace), endpoint(), timeout, maxSampleAge).query(query);
            }
            if (defaultPrometheus == null) {
                throw new MissingException(
                        "no Prometheus is configured: set the trigger's url, or davit.hpa.prometheus.url");
            }
            return defaultPrometheus.query(namespace, query);
        }

        private Endpoint endpoint() throws MissingException {
            Endpoint endpoint = credentials.toEndpoint(trigger);
            allowlist.requireAllowed(endpoint, namespace);
            return endpoint;
        }
    }
}
