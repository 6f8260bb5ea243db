package io.davit.operator.runtime.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.operator.runtime.ScriptedServer;
import io.davit.operator.runtime.TestServer;
import io.davit.operator.runtime.api.KubernetesJson;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.http.BasicBuilder;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.Interceptor;
import io.micrometer.common.KeyValue;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationHandler;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.observation.transport.Kind;
import io.micrometer.observation.transport.SenderContext;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ObservedHttpClientTest {

    private final List<SenderContext<Object>> spans = new CopyOnWriteArrayList<>();
    private final List<String> sentTraceHeaders = new CopyOnWriteArrayList<>();
    private final ObservationRegistry registry = ObservationRegistry.create();
    private final ScriptedServer server = new ScriptedServer(100);
    private final KubernetesClient client = Connections.observedClient(
            server.config(),
            new KubernetesJson(),
            Connections::httpClientFactory,
            registry,
            http -> http.addOrReplaceInterceptor("test", new HeaderRecorder()));

    @BeforeEach
    void registerTracer() {
        registry.observationConfig().observationHandler(new Tracer());
    }

    @AfterEach
    void close() {
        client.close();
        server.close();
    }

    @Test
    void recordsOneChildSpanForARequestAndItsRetries() {
        Observation reconciliation = Observation.createNotStarted("reconcile", registry);
        server.retryAfterHeaders.add("0");

        reconciliation.observe(this::listConfigMaps);

        SenderContext<Object> span = awaitSpan();
        assertThat(span.getKind()).isEqualTo(Kind.CLIENT);
        assertThat(span.getParentObservation()).isSameAs(reconciliation);
        assertThat(span.getAllKeyValues())
                .containsExactlyInAnyOrder(
                        KeyValue.of("method", "GET"),
                        KeyValue.of("code", "200"),
                        KeyValue.of("url.path", "/api/v1/namespaces/shop/configmaps"));
        assertThat(sentTraceHeaders).containsExactly("trace", "trace");
    }

    @Test
    void recordsFailures() {
        server.retryAfterHeaders.add("500");

        assertThatThrownBy(() ->
                        Observation.createNotStarted("reconcile", registry).observe(this::listConfigMaps))
                .isInstanceOf(KubernetesClientException.class);

        assertThat(awaitSpan().getError()).hasMessageContaining("429");
    }

    @Test
    void startsNoTraceForBackgroundRequests() {
        listConfigMaps();

        assertThat(server.requestTimesNanos).hasSize(1);
        assertThat(sentTraceHeaders).isEmpty();
    }

    private void listConfigMaps() {
        client.configMaps().inNamespace("shop").list();
    }

    private SenderContext<Object> awaitSpan() {
        TestServer.await("one span", () -> spans.size() == 1);
        return spans.getFirst();
    }

    private final class HeaderRecorder implements Interceptor {

        @Override
        public void before(BasicBuilder builder, HttpRequest request, RequestTags tags) {
            sentTraceHeaders.addAll(request.headers("traceparent"));
        }
    }

    private final class Tracer implements ObservationHandler<SenderContext<Object>> {

        @Override
        public boolean supportsContext(Observation.Context context) {
            return context instanceof SenderContext;
        }

        @Override
        public void onStart(SenderContext<Object> context) {
            context.getSetter().set(context.getCarrier(), "traceparent", "trace");
        }

        @Override
        public void onStop(SenderContext<Object> context) {
            spans.add(context);
        }
    }
}
