package io.davit.apiserver;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Large responses are compressed for clients that accept it. */
class CompressionTest {

    private static final String CONFIG_MAPS_PATH = "/api/v1/namespaces/default/configmaps";

    private TestApiServer server;

    @BeforeEach
    void start() throws Exception {
        server = TestApiServer.start();
        createConfigMap("large", "x".repeat(200_000));
        createConfigMap("small", "x");
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void gzipsALargeObjectIfAccepted() throws Exception {
        HttpResponse<byte[]> plain = get(CONFIG_MAPS_PATH + "/large", "identity");
        HttpResponse<byte[]> small = get(CONFIG_MAPS_PATH + "/large", "gzip");

        assertThat(small.headers().firstValue("content-encoding")).hasValue("gzip");
        assertThat(small.headers().allValues("vary")).contains("accept-encoding");
        assertThat(small.body().length).isLessThan(10_000);
        assertThat(gunzip(small.body())).isEqualTo(plain.body());
    }

    @Test
    void gzipsALargeListIfAccepted() throws Exception {
        assertThat(gunzip(get(CONFIG_MAPS_PATH, "deflate, gzip").body()))
                .isEqualTo(get(CONFIG_MAPS_PATH, "identity").body());
    }

    @Test
    void skipsGzipIfSmallOrNotAccepted() throws Exception {
        assertThat(getContentEncoding(CONFIG_MAPS_PATH + "/small", "gzip")).isEmpty();
        assertThat(getContentEncoding(CONFIG_MAPS_PATH + "/large", "br")).isEmpty();
        assertThat(getContentEncoding("/openapi/v3/api/v1", "gzip")).isEmpty();
    }

    private Optional<String> getContentEncoding(String path, String acceptEncoding) throws Exception {
        return get(path, acceptEncoding).headers().firstValue("content-encoding");
    }

    private HttpResponse<byte[]> get(String path, String acceptEncoding) throws Exception {
        return server.client()
                .send(
                        server.newRequest(path, TestApiServer.ADMIN_TOKEN)
                                .header("Accept-Encoding", acceptEncoding)
                                .build(),
                        BodyHandlers.ofByteArray());
    }

    private void createConfigMap(String name, String text) throws Exception {
        String body = "{\"metadata\":{\"name\":\"%s\"},\"data\":{\"text\":\"%s\"}}".formatted(name, text);
        assertThat(server.send("POST", CONFIG_MAPS_PATH, body, TestApiServer.ADMIN_TOKEN)
                        .statusCode())
                .isEqualTo(201);
    }

    private static byte[] gunzip(byte[] body) throws Exception {
        try (InputStream stream = new GZIPInputStream(new ByteArrayInputStream(body))) {
            return stream.readAllBytes();
        }
    }
}
