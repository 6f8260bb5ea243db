package io.davit.apiserver.negotiation;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OpenApiFormatTest {

    @ParameterizedTest
    @CsvSource({
        "'', JSON",
        "*/*, JSON",
        "application/*, JSON",
        "application/json, JSON",
        "application/com.github.proto-openapi.spec.v3@v1.0+protobuf, PROTOBUF",
        "application/com.github.proto-openapi.spec.v3.v1.0+protobuf, PROTOBUF",
        "'application/com.github.proto-openapi.spec.v3.v1.0+protobuf;q=0.5,application/json', JSON",
    })
    void selectsTheBestAcceptedFormat(String accept, OpenApiFormat format) {
        assertThat(OpenApiFormat.negotiate(accept, "v3")).isEqualTo(format);
    }

    @ParameterizedTest
    @CsvSource({"application/yaml", "text/html", "application/com.github.proto-openapi.spec.v2.v1.0+protobuf"})
    void rejectsUnsupportedFormats(String accept) {
        assertThat(OpenApiFormat.negotiate(accept, "v3")).isNull();
    }

    @Test
    void usesTheNonDeprecatedProtobufMediaType() {
        assertThat(OpenApiFormat.PROTOBUF.contentType("v2"))
                .isEqualTo("application/com.github.proto-openapi.spec.v2.v1.0+protobuf");
    }
}
