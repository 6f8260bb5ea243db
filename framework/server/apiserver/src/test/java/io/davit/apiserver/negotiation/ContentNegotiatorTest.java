package io.davit.apiserver.negotiation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.apiserver.request.Query;
import io.davit.model.error.ApiException;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ContentNegotiatorTest {

    private static final String TABLE_MEDIA_TYPE = "application/json;as=Table;v=v1;g=meta.k8s.io";
    private static final String AGGREGATED_DISCOVERY_MEDIA_TYPE =
            "application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList";

    @Test
    void respondsInCompactJsonByDefault() {
        assertThat(negotiatorFor("").resourceFormat())
                .isEqualTo(new NegotiatedFormat(Encoding.JSON, Transform.NONE, false));
        assertThat(negotiatorFor("*/*").resourceFormat())
                .isEqualTo(new NegotiatedFormat(Encoding.JSON, Transform.NONE, false));
    }

    @Test
    void selectsTheFirstSupportedMediaType() {
        assertThat(negotiatorFor(TABLE_MEDIA_TYPE.replace("v=v1", "v=v1beta1"))
                        .resourceFormat()
                        .transform())
                .isEqualTo(new Transform.Table("v1beta1"));
        assertThat(negotiatorFor("application/json," + TABLE_MEDIA_TYPE)
                        .resourceFormat()
                        .transform())
                .isEqualTo(Transform.NONE);
        assertThat(negotiatorFor(TABLE_MEDIA_TYPE.replace("meta.k8s.io", "example.com") + ",application/json")
                        .resourceFormat()
                        .transform())
                .isEqualTo(Transform.NONE);
        assertThat(negotiatorFor("application/vnd.kubernetes.protobuf, application/json")
                        .resourceFormat()
                        .encoding())
                .isEqualTo(Encoding.PROTOBUF);
        assertThat(negotiatorFor("application/json;q=0.5,application/yaml")
                        .resourceFormat()
                        .encoding())
                .isEqualTo(Encoding.YAML);
    }

    @Test
    void prefersASpecificMediaTypeRegardlessOfQuality() {
        assertThat(negotiatorFor("*/*,application/yaml;q=0.1").resourceFormat().encoding())
                .isEqualTo(Encoding.YAML);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "application/json;as=Table;v=v2;g=meta.k8s.io",
                "application/json;as=Table;g=meta.k8s.io",
                "application/json;as=Table",
                "application/json;as=Spreadsheet;v=v1;g=meta.k8s.io",
                "application/json;stream=tail",
                "application/json;sv=v2",
                "text/html",
                "garbage",
                "///",
                ";;;",
                ",",
            })
    void rejectsUnsupportedMediaTypes(String header) {
        assertThatThrownBy(() -> negotiatorFor(header).resourceFormat())
                .hasMessage("only the following media types are accepted: application/json, application/yaml,"
                        + " application/vnd.kubernetes.protobuf")
                .extracting(thrown -> ((ApiException) thrown).code())
                .isEqualTo(406);
    }

    @Test
    void rejectsTableFormatForNonResourceResponses() {
        assertThatThrownBy(() -> negotiatorFor(TABLE_MEDIA_TYPE).untransformedFormat())
                .isInstanceOf(ApiException.class);
        assertThat(negotiatorFor(TABLE_MEDIA_TYPE).errorFormat())
                .isEqualTo(new NegotiatedFormat(Encoding.JSON, Transform.NONE, true));
        assertThat(negotiatorFor("application/yaml").errorFormat().encoding()).isEqualTo(Encoding.YAML);
    }

    @Test
    void customResourcesUseProtobufOnlyForPartialMetadata() {
        String protobuf = "application/vnd.kubernetes.protobuf";
        assertThat(negotiatorFor(protobuf + ",application/json")
                        .withoutProtobuf()
                        .resourceFormat()
                        .encoding())
                .isEqualTo(Encoding.JSON);
        assertThat(negotiatorFor(protobuf + ";as=PartialObjectMetadata;v=v1;g=meta.k8s.io")
                        .withoutProtobuf()
                        .resourceFormat()
                        .encoding())
                .isEqualTo(Encoding.PROTOBUF);
        assertThat(negotiatorFor(protobuf).withoutProtobuf().errorFormat().encoding())
                .isEqualTo(Encoding.PROTOBUF);
        assertThatThrownBy(() ->
                        negotiatorFor(protobuf + ";as=Table;v=v1;g=meta.k8s.io").resourceFormat())
                .isInstanceOf(ApiException.class);
    }

    @Test
    void watchesRequireAStreamingMediaType() {
        assertThat(negotiatorFor("application/vnd.kubernetes.protobuf")
                        .watchFormat()
                        .watchContentType())
                .isEqualTo("application/vnd.kubernetes.protobuf;stream=watch");
        assertThat(negotiatorFor("application/json;stream=watch").watchFormat().watchContentType())
                .isEqualTo("application/json");
        assertThatThrownBy(() -> negotiatorFor("application/yaml").watchFormat())
                .hasMessage("only the following media types are accepted: application/json;stream=watch,"
                        + " application/vnd.kubernetes.protobuf;stream=watch");
    }

    @Test
    void selectsAggregatedDiscoveryWhenRequested() {
        assertThat(negotiatorFor("application/json," + AGGREGATED_DISCOVERY_MEDIA_TYPE)
                        .aggregatedDiscoveryFormat())
                .isNotNull();
        assertThat(negotiatorFor(AGGREGATED_DISCOVERY_MEDIA_TYPE.replace("v2", "v2beta1"))
                        .aggregatedDiscoveryFormat())
                .isNull();
        assertThat(negotiatorFor("application/json;as=APIGroupDiscoveryList").aggregatedDiscoveryFormat())
                .isNull();
        assertThat(negotiatorFor("*/*").aggregatedDiscoveryFormat()).isNull();
        assertThat(negotiatorFor("").aggregatedDiscoveryFormat()).isNull();
    }

    @Test
    void returns406ForUnsupportedAcceptOnBuiltInResource() {
        negotiatorFor("application/json;as=whatever").requireAcceptable(MediaTypes.COLLECTION_MEDIA_TYPES);
        negotiatorFor("text/html,*/*;q=0.8").requireAcceptable(MediaTypes.COLLECTION_MEDIA_TYPES);
        assertThatThrownBy(() -> negotiatorFor("text/html").requireAcceptable(MediaTypes.COLLECTION_MEDIA_TYPES))
                .hasMessage("406: Not Acceptable\n\nAvailable representations: application/json, application/yaml,"
                        + " application/vnd.kubernetes.protobuf, application/json;stream=watch,"
                        + " application/vnd.kubernetes.protobuf;stream=watch");
        assertThatThrownBy(() -> negotiatorFor("application/*").requireAcceptable(MediaTypes.OBJECT_MEDIA_TYPES))
                .isInstanceOf(ApiException.class);
        assertThat(negotiatorFor("application/*").resourceFormat().encoding()).isEqualTo(Encoding.JSON);
    }

    @ParameterizedTest
    @CsvSource({
        "pretty=true, '', true",
        "pretty=1, '', true",
        "pretty=yes, '', false",
        "pretty=false, curl/8.5.0, false",
        "pretty, curl/8.5.0, true",
        "'', Mozilla/5.0 (X11), true",
        "'', Wget/1.21, true",
        "'', kubectl/v1.36.0, false",
    })
    void prettyPrintsForInteractiveClients(String query, String agent, boolean pretty) {
        assertThat(new ContentNegotiator("", agent, Query.parse(query))
                        .untransformedFormat()
                        .pretty())
                .isEqualTo(pretty);
    }

    @Test
    void parsesTheRequestContentType() {
        assertThat(MediaTypes.bodyEncoding("")).isEqualTo(Encoding.JSON);
        assertThat(MediaTypes.bodyEncoding("Application/JSON; charset=utf-8")).isEqualTo(Encoding.JSON);
        assertThat(MediaTypes.bodyEncoding("application/yaml;")).isEqualTo(Encoding.YAML);
        for (String type :
                new String[] {"text/plain", "garbage", "application/merge-patch+json", ";", "application/json; x"}) {
            assertThatThrownBy(() -> MediaTypes.bodyEncoding(type))
                    .hasMessage("the body of the request was in an unknown format - accepted media types include:"
                            + " application/json, application/yaml, application/vnd.kubernetes.protobuf");
        }
    }

    @Test
    void failsOnlyWith406Or415ForFuzzedHeaders() {
        Random random = new Random(3);
        String[] parts = {
            "application/json",
            "application/*",
            "*/*",
            "*",
            "/",
            ";",
            ",",
            "=",
            "q=",
            "q=NaN",
            "q=1e999",
            "q=x",
            "as=Table",
            "v=v1",
            "g=meta.k8s.io",
            "stream=watch",
            "pretty=1",
            "text/html",
            " ",
            "\t",
            "\u0000",
            "ü",
            "\"",
            "application/yaml",
        };
        for (int i = 0; i < 20_000; i++) {
            StringBuilder header = new StringBuilder();
            for (int n = random.nextInt(40); n > 0; n--) {
                header.append(parts[random.nextInt(parts.length)]);
            }
            ContentNegotiator negotiation = negotiatorFor(header.toString());
            assertThat(negotiation.errorFormat()).isNotNull();
            negotiation.aggregatedDiscoveryFormat();
            try {
                negotiation.watchFormat();
            } catch (ApiException e) {
                assertThat(e.code()).isEqualTo(406);
            }
            try {
                MediaTypes.bodyEncoding(header.toString());
            } catch (ApiException e) {
                assertThat(e.code()).isEqualTo(415);
            }
        }
    }

    private static ContentNegotiator negotiatorFor(String header) {
        return new ContentNegotiator(header, "", Query.EMPTY);
    }
}
