package io.davit.apiserver.tracing;

import io.davit.apiserver.request.RequestInfo;
import io.davit.rbac.RoleAuthorizer;
import io.davit.rbac.User;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.TraceFlags;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.propagation.TextMapGetter;
import io.opentelemetry.exporter.otlp.trace.OtlpGrpcSpanExporter;
import io.opentelemetry.sdk.resources.Resource;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.export.BatchSpanProcessor;
import io.opentelemetry.sdk.trace.samplers.Sampler;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;

/** Exports spans to an OTLP collector. Loaded only if tracing is enabled. */
final class OpenTelemetryTracing implements Tracing {

    private static final int SAMPLING_RATE_DENOMINATOR = 1_000_000;
    private static final AttributeKey<String> SERVICE_NAME_KEY = AttributeKey.stringKey("service.name");
    private static final AttributeKey<String> HTTP_METHOD_KEY = AttributeKey.stringKey("http.request.method");
    private static final AttributeKey<String> URL_PATH_KEY = AttributeKey.stringKey("url.path");
    private static final AttributeKey<Long> STATUS_CODE_KEY = AttributeKey.longKey("http.response.status_code");
    private static final int MIN_SERVER_ERROR_CODE = 500;

    private static final TextMapGetter<HttpHeaders> HEADER_GETTER = new TextMapGetter<>() {
        @Override
        public Iterable<String> keys(HttpHeaders headers) {
            return headers.headerNames();
        }

        @Override
        public @Nullable String get(@Nullable HttpHeaders headers, String name) {
            return headers == null ? null : headers.getFirst(name);
        }
    };

    private final int samplingRatePerMillion;
    private final SdkTracerProvider tracerProvider;
    private final Tracer tracer;

    OpenTelemetryTracing(TracingSettings settings) {
        this.samplingRatePerMillion = settings.perMillion();
        this.tracerProvider = SdkTracerProvider.builder()
                .setResource(Resource.getDefault().merge(Resource.create(Attributes.of(SERVICE_NAME_KEY, "davit"))))
                .setSampler(Sampler.parentBased(
                        Sampler.traceIdRatioBased((double) samplingRatePerMillion / SAMPLING_RATE_DENOMINATOR)))
                .addSpanProcessor(BatchSpanProcessor.builder(OtlpGrpcSpanExporter.builder()
                                .setEndpoint("http://" + settings.endpoint())
                                .build())
                        .build())
                .build();
        this.tracer = tracerProvider.get("io.davit.apiserver");
    }

    @Override
    public Span startSpan(String method, RequestInfo info, HttpHeaders headers, User user) {
        return new OpenTelemetrySpan(
                tracer,
                tracer.spanBuilder(spanName(method, info))
                        .setSpanKind(SpanKind.SERVER)
                        .setParent(extractParentContext(headers, RoleAuthorizer.isAdministrator(user)))
                        .setAttribute(HTTP_METHOD_KEY, method)
                        .setAttribute(URL_PATH_KEY, info.path())
                        .startSpan());
    }

    /** Builds the span name without object names, so that similar requests are grouped. */
    private static String spanName(String method, RequestInfo info) {
        if (!info.resourceRequest()) {
            return method;
        }
        StringBuilder name = new StringBuilder(method).append(" /").append(info.apiPrefix());
        if (!info.group().isEmpty()) {
            name.append('/').append(info.group());
        }
        name.append('/').append(info.version());
        if (!info.namespace().isEmpty() && !info.resource().equals("namespaces")) {
            name.append("/namespaces/{:namespace}");
        }
        name.append('/').append(info.resource());
        if (!info.name().isEmpty()) {
            name.append("/{:name}");
        }
        return info.subresource().isEmpty()
                ? name.toString()
                : name.append('/').append(info.subresource()).toString();
    }

    /** Any client may supply a trace context, but only trusted ones may force sampling. */
    private Context extractParentContext(HttpHeaders headers, boolean trusted) {
        Context extracted = W3CTraceContextPropagator.getInstance().extract(Context.root(), headers, HEADER_GETTER);
        SpanContext parent =
                io.opentelemetry.api.trace.Span.fromContext(extracted).getSpanContext();
        if (trusted || !parent.isValid()) {
            return extracted;
        }
        boolean sampled = ThreadLocalRandom.current().nextInt(SAMPLING_RATE_DENOMINATOR) < samplingRatePerMillion;
        return Context.root()
                .with(io.opentelemetry.api.trace.Span.wrap(SpanContext.createFromRemoteParent(
                        parent.getTraceId(),
                        parent.getSpanId(),
                        sampled ? TraceFlags.getSampled() : TraceFlags.getDefault(),
                        parent.getTraceState())));
    }

    @Override
    public void close() {
        tracerProvider.close();
    }

    private static final class OpenTelemetrySpan extends Span {

        private final Tracer tracer;
        private final io.opentelemetry.api.trace.Span span;

        OpenTelemetrySpan(Tracer tracer, io.opentelemetry.api.trace.Span span) {
            this.tracer = tracer;
            this.span = span;
        }

        @Override
        public Span startClientSpan(String name) {
            return new OpenTelemetrySpan(
                    tracer,
                    tracer.spanBuilder(name)
                            .setSpanKind(SpanKind.CLIENT)
                            .setParent(Context.root().with(span))
                            .startSpan());
        }

        @Override
        public void injectHeaders(BiConsumer<String, String> header) {
            W3CTraceContextPropagator.getInstance()
                    .inject(Context.root().with(span), header, (to, name, value) -> header.accept(name, value));
        }

        @Override
        public void end(int code) {
            if (code > 0) {
                span.setAttribute(STATUS_CODE_KEY, (long) code);
            }
            if (code == 0 || code >= MIN_SERVER_ERROR_CODE) {
                span.setStatus(StatusCode.ERROR);
            }
            span.end();
        }
    }
}
