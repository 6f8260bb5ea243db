package io.davit.apiserver.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.apiserver.request.Query;
import io.davit.builtin.BuiltInKinds;
import io.davit.kinds.openapi.OpenApi;
import io.davit.model.json.Json;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class OpenApiHandlerTest {

    private static final String APPS_DOCUMENT_PATH = "/openapi/v3/apis/apps/v1";

    private final OpenApi documents = OpenApi.of(BuiltInKinds.load().resources());
    private final String hash = Objects.requireNonNull(documents.v3Hash("apis/apps/v1"));

    @Test
    void listsDocumentsWithHashInIndex() {
        assertThat(Json.parse(request("/openapi/v3", "", "").body())
                        .at("/paths/apis~1apps~1v1/serverRelativeURL")
                        .asString())
                .isEqualTo(APPS_DOCUMENT_PATH + "?hash=" + hash);
    }

    @Test
    void setsImmutableCacheHeadersWhenRequestedByHash() {
        assertThat(request(APPS_DOCUMENT_PATH, "hash=" + hash, "").headers())
                .containsEntry("Cache-Control", "public, immutable")
                .containsEntry("Expires", "Wed, 01 Mar 2028 12:00:00 UTC")
                .containsEntry("ETag", "\"" + hash + "\"");
        assertThat(request(APPS_DOCUMENT_PATH, "", "").headers()).doesNotContainKeys("Cache-Control", "Expires");
    }

    @Test
    void redirectsAStaleHash() {
        DocumentResponse response = request(APPS_DOCUMENT_PATH, "hash=OLD", "");
        assertThat(response.code()).isEqualTo(301);
        assertThat(response.headers())
                .containsEntry("Location", APPS_DOCUMENT_PATH + "?hash=" + hash)
                .containsEntry("ETag", "\"" + hash + "\"")
                .containsEntry("Vary", "Accept");
    }

    @Test
    void returnsNotModifiedForAMatchingEtag() {
        for (String matching :
                new String[] {"\"" + hash + "\"", "W/\"" + hash + "\"", "\"x\", \"" + hash + "\"", "*"}) {
            assertThat(request(APPS_DOCUMENT_PATH, "", matching).code())
                    .as(matching)
                    .isEqualTo(304);
        }
        for (String unknown : new String[] {"", hash, "\"x\""}) {
            assertThat(request(APPS_DOCUMENT_PATH, "", unknown).code())
                    .as(unknown)
                    .isEqualTo(200);
        }
    }

    @Test
    void rejectsUnknownDocumentsAndMediaTypes() {
        assertThat(request("/openapi/v3/apis/apps/v9", "", "").code()).isEqualTo(404);
        DocumentResponse rejected = Objects.requireNonNull(OpenApiHandler.handle(
                documents, Map.of(), APPS_DOCUMENT_PATH, Query.EMPTY, "text/html", "", Instant.EPOCH));
        assertThat(rejected.code()).isEqualTo(406);
        assertThat(rejected.headers()).containsEntry("Vary", "Accept");
        assertThat(OpenApiHandler.handle(documents, Map.of(), "/openapi", Query.EMPTY, "", "", Instant.EPOCH))
                .isNull();
    }

    private DocumentResponse request(String path, String query, String ifNoneMatch) {
        Instant now = Instant.parse("2027-03-01T12:00:00Z");
        return Objects.requireNonNull(
                OpenApiHandler.handle(documents, Map.of(), path, Query.parse(query), "", ifNoneMatch, now));
    }
}
