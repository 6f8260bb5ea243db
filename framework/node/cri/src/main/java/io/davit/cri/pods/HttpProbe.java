package io.davit.cri.pods;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.davit.pki.ClientTls;
import io.fabric8.kubernetes.api.model.HTTPGetAction;
import io.fabric8.kubernetes.api.model.HTTPHeader;
import java.io.IOException;
import java.net.ConnectException;
import java.net.ProxySelector;
import java.net.URI;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import org.apache.hc.client5.http.classic.methods.HttpGet;
import org.apache.hc.client5.http.config.RequestConfig;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.client5.http.impl.classic.HttpClients;
import org.apache.hc.client5.http.impl.io.ManagedHttpClientConnectionFactory;
import org.apache.hc.client5.http.impl.io.PoolingHttpClientConnectionManagerBuilder;
import org.apache.hc.client5.http.ssl.DefaultClientTlsStrategy;
import org.apache.hc.client5.http.ssl.HostnameVerificationPolicy;
import org.apache.hc.client5.http.ssl.NoopHostnameVerifier;
import org.apache.hc.client5.http.utils.URIUtils;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.util.Timeout;
import org.jspecify.annotations.Nullable;

/**
 * The request of an HTTP probe or hook. It follows redirects on the same host, verifies no certificate, and reads at
 * most 10 KiB of the body.
 *
 * @param userAgent the product in the {@code User-Agent} header
 * @see <a href="https://kubernetes.io/docs/concepts/workloads/pods/probes/">Probes</a>
 */
record HttpProbe(HTTPGetAction action, String host, int port, String userAgent) {

    private static final int MAX_BODY_BYTES = 10 * 1024;
    private static final int MAX_REDIRECT_CHAIN_LENGTH = 10;
    private static final Set<Integer> REDIRECT_CODES = Set.of(301, 302, 303, 307, 308);
    private static final Pattern ILLEGAL_URI_CHARACTER_PATTERN =
            Pattern.compile("[^-\\w.~:/?#@!$&'()*+,;=%]|%(?!\\p{XDigit}{2})");

    private static final CloseableHttpClient HTTP_CLIENT = HttpClients.custom()
            .setConnectionManager(PoolingHttpClientConnectionManagerBuilder.create()
                    .setTlsSocketStrategy(new DefaultClientTlsStrategy(
                            ClientTls.trustingAnybody(null),
                            HostnameVerificationPolicy.CLIENT,
                            NoopHostnameVerifier.INSTANCE))
                    .setConnectionFactory(ManagedHttpClientConnectionFactory.builder()
                            .http1Config(Http1Config.custom()
                                    .setMaxLineLength(64 << 10)
                                    .setMaxHeaderCount(256)
                                    .build())
                            .build())
                    .setMaxConnTotal(Integer.MAX_VALUE)
                    .setMaxConnPerRoute(Integer.MAX_VALUE)
                    .build())
            .disableRedirectHandling()
            .disableAutomaticRetries()
            .disableCookieManagement()
            .disableContentCompression()
            .disableDefaultUserAgent()
            .setProxySelector(ProxySelector.of(null))
            .setDefaultRequestConfig(RequestConfig.custom()
                    .setResponseTimeout(Timeout.DISABLED)
                    .setProtocolUpgradeEnabled(false)
                    .setAuthenticationEnabled(false)
                    .build())
            .build();

    /** @param location the target of a redirect */
    private record Response(int code, @Nullable URI location, String body) {}

    /** @throws IOException if there is no complete response within the timeout, which covers all redirects */
    ProbeResult run(Duration timeout) throws IOException, InterruptedException {
        String path = Objects.requireNonNullElse(action.getPath(), "");
        String authority = (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
        String url = ("HTTPS".equals(action.getScheme()) ? "https://" : "http://")
                + authority
                + (path.startsWith("/") ? "" : "/")
                + escapeUri(path);
        FutureTask<ProbeResult> result = new FutureTask<>(() -> followRedirects(URI.create(url)));
        Thread.ofVirtual().name("http-probe").start(result);
        try {
            return result.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            throw new IOException("Get \"%s\": context deadline exceeded".formatted(url), e);
        } catch (ExecutionException e) {
            Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
            String reason = cause instanceof ConnectException
                    ? "dial tcp " + authority + ": connect: connection refused"
                    : cause.getMessage();
            throw new IOException("Get \"%s\": %s".formatted(url, reason), e);
        } finally {
            result.cancel(true); // interrupting a virtual thread closes its socket
        }
    }

    private ProbeResult followRedirects(URI first) throws IOException {
        URI url = first;
        boolean keepHostHeader = true;
        for (int i = 0; i < MAX_REDIRECT_CHAIN_LENGTH; i++) {
            Response response = get(url, keepHostHeader);
            URI location = response.location();
            if (location == null
                    || (location.getAuthority() != null && !Objects.equals(location.getHost(), first.getHost()))) {
                return toResult(response);
            }
            url = URIUtils.resolve(url, location);
            keepHostHeader &= !location.isAbsolute();
        }
        throw new IOException("stopped after " + MAX_REDIRECT_CHAIN_LENGTH + " redirects");
    }

    private static ProbeResult toResult(Response response) {
        return switch (response.code() / 100) {
            case 2 -> ProbeResult.SUCCESS;
            case 3 ->
                new ProbeResult(
                        ProbeResult.Status.WARNING, "Probe terminated redirects, Response body: " + response.body());
            default -> ProbeResult.failure("HTTP probe failed with statuscode: " + response.code());
        };
    }

    private Response get(URI url, boolean keepHostHeader) throws IOException {
        HttpGet request = buildRequest(url, keepHostHeader);
        try {
            ClassicHttpResponse response = HTTP_CLIENT.executeOpen(null, request, null);
            Header location = REDIRECT_CODES.contains(response.getCode()) ? response.getFirstHeader("Location") : null;
            return new Response(
                    response.getCode(),
                    location == null ? null : URI.create(escapeUri(location.getValue())),
                    response.getEntity() == null
                            ? ""
                            : new String(response.getEntity().getContent().readNBytes(MAX_BODY_BYTES), UTF_8));
        } finally {
            request.cancel(); // closing the response would read the rest of it
        }
    }

    private HttpGet buildRequest(URI url, boolean keepHostHeader) {
        HttpGet request = new HttpGet(url);
        for (HTTPHeader header : action.getHttpHeaders()) {
            if (keepHostHeader || !header.getName().equalsIgnoreCase("Host")) {
                request.addHeader(header.getName(), Objects.toString(header.getValue(), ""));
            }
        }
        Map.of("User-Agent", userAgent + "/1.36", "Accept", "*/*").forEach((name, value) -> {
            if (!request.containsHeader(name)) {
                request.addHeader(name, value);
            } else if (request.getFirstHeader(name).getValue().isEmpty()) {
                request.removeHeaders(name);
            }
        });
        request.setHeader("Connection", "close");
        return request;
    }

    /** Escapes the characters that Go tolerates in a URL and {@link URI} does not. */
    private static String escapeUri(String text) {
        return ILLEGAL_URI_CHARACTER_PATTERN
                .matcher(text)
                .replaceAll(match -> HexFormat.of()
                        .withPrefix("%")
                        .withUpperCase()
                        .formatHex(match.group().getBytes(UTF_8)));
    }
}
