package io.davit.apiserver.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.model.GroupResource;
import io.davit.model.error.ApiException;
import io.davit.model.error.Cause;
import io.davit.model.error.Details;
import io.davit.model.json.Json;
import io.davit.storage.InvalidKeyException;
import io.davit.storage.UnavailableException;
import io.davit.storage.UnknownOutcomeException;
import java.util.List;
import org.junit.jupiter.api.Test;

class StatusesTest {

    @Test
    void rendersAFailure() {
        assertThat(Json.text(
                        Statuses.fromException(ApiException.notFound(new GroupResource("apps", "deployments"), "web"))))
                .isEqualTo("{\"kind\":\"Status\",\"apiVersion\":\"v1\",\"metadata\":{},\"status\":\"Failure\","
                        + "\"message\":\"deployments.apps \\\"web\\\" not found\",\"reason\":\"NotFound\","
                        + "\"details\":{\"name\":\"web\",\"group\":\"apps\",\"kind\":\"deployments\"},\"code\":404}");
    }

    @Test
    void reportsEveryCause() {
        ApiException rejection = ApiException.invalid(
                "", "Pod", "p", List.of(new Cause("FieldValueRequired", "Required value", "spec.containers")));

        assertThat(Json.text(Statuses.fromException(rejection)))
                .contains("\"details\":{\"name\":\"p\",\"kind\":\"Pod\",\"causes\":[{\"reason\":\"FieldValueRequired\","
                        + "\"message\":\"Required value\",\"field\":\"spec.containers\"}]},\"code\":422");
    }

    @Test
    void distinguishesAbsentFromEmptyDetails() {
        assertThat(Statuses.fromException(ApiException.badRequest("no")).has("details"))
                .isFalse();
        assertThat(Json.text(Statuses.fromException(Statuses.pathNotFound()))).contains("\"details\":{}");
    }

    @Test
    void rendersASuccess() {
        assertThat(Json.text(Statuses.success(Details.of("a", "", "configmaps").withUid("u"))))
                .isEqualTo("{\"kind\":\"Status\",\"apiVersion\":\"v1\",\"metadata\":{},\"status\":\"Success\","
                        + "\"details\":{\"name\":\"a\",\"kind\":\"configmaps\",\"uid\":\"u\"}}");
    }

    @Test
    void mapsUnexpectedExceptionsToInternalError() {
        ApiException rejection = Statuses.toApiException(new IllegalStateException("disk full"));

        assertThat(rejection.code()).isEqualTo(500);
        assertThat(rejection.message()).isEqualTo("Internal error occurred: disk full");
    }

    @Test
    void blamesTheClientForAKeyThatTheStoreCannotHold() {
        assertThat(Statuses.toApiException(new InvalidKeyException("use a shorter name"))
                        .code())
                .isEqualTo(400);
    }

    @Test
    void setsRetryAfterForAnUnavailableStore() {
        ApiException unavailable = Statuses.toApiException(UnavailableException.late("etcd does not answer"));
        ApiException busy = Statuses.toApiException(UnavailableException.overloaded("etcd is overloaded", new Error()));

        assertThat(unavailable.code()).isEqualTo(503);
        assertThat(unavailable.details().retryAfterSeconds()).isEqualTo(1);
        assertThat(busy.code()).isEqualTo(429);
        assertThat(busy.details().retryAfterSeconds()).isEqualTo(1);
    }

    @Test
    void omitsRetryAfterIfAWriteMayHaveSucceeded() {
        ApiException rejection = Statuses.toApiException(new UnknownOutcomeException("no answer in time", new Error()));

        assertThat(rejection.code()).isEqualTo(504);
        assertThat(rejection.details().retryAfterSeconds()).isZero();
    }
}
