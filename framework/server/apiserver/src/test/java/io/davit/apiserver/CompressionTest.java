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

/** Large answers are compressed for those who accept it. */
class CompressionTest {

    private static final String CONFIG_MAPS = "/api/v1/namespaces/default/configmaps";

    private LocalServer server;

    @BeforeEach
    void start() throws Exception {
        server = LocalServer.start();
        write("large", "x".repeat(200_000));
        write("small", "x");
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void gzipsALargeObjectIfAccepted() throws Exception {
        HttpResponse<byte[]> plain = get(CONFIG_MAPS + "/large", "identity");
        HttpResponse<byte[]> small = get(CONFIG_MAPS + "/large", "gzip");

        assertThat(small.headers().firstValue("content-encoding")).hasValue("gzip");
        assertThat(small.headers().allValues("vary")).contains("accept-encoding");
        assertThat(small.body().length).isLessThan(10_000);
        assertThat(gunzip(small.body())).isEqualTo(plain.body());
    }

    @Test
    void gzipsALargeListIfAccepted() throws Exception {
        assertThat(gunzip(get(CONFIG_MAPS, "deflate, gzip").body()))
                .isEqualTo(get(CONFIG_MAPS, "identity").body());
    }

    @Test
    void skipsGzipIfSmallOrNotAccepted() throws Exception {
        assertThat(encoding(CONFIG_MAPS + "/small", "gzip")).isEmpty();
        assertThat(encoding(CONFIG_MAPS + "/large", "br")).isEmpty();
        assertThat(encoding("/openapi/v3/api/v1", "gzip")).isEmpty();
    }

    private Optional<String> encoding(String path, String accepted) throws Exception {
        return get(path, accepted).headers().firstValue("content-encoding");
    }

    private HttpResponse<byte[]> get(String path, String accepted) throws Exception {
        return server.client()
                .send(
                        server.request(path, LocalServer.ADMIN_TOKEN)
                                .header("Accept-Encoding", accepted)
                                .build(),
                        BodyHandlers.ofByteArray());
    }

    private void write(String name, String text) throws Exception {
        String body = "{\"metadata\":{\"name\":\"%s\"},\"data\":{\"text\":\"%s\"}}".formatted(name, text);
        assertThat(server.send("POST", CONFIG_MAPS, body, LocalServer.ADMIN_TOKEN)
                        .statusCode())
                .isEqualTo(201);
    }

    private static byte[] gunzip(byte[] body) throws Exception {
        try (InputStream stream = new GZIPInputStream(new ByteArrayInputStream(body))) {
            return stream.readAllBytes();
        }
    }
}
