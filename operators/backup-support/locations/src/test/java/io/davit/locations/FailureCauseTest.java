package io.davit.locations;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Status;
import io.fabric8.kubernetes.api.model.StatusBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.ConnectException;
import org.junit.jupiter.api.Test;

class FailureCauseTest {

    @Test
    void reportsOnlyTheMessageOfARejectedRequest() {
        Status status = new StatusBuilder()
                .withCode(403)
                .withMessage("pods is forbidden: violates PodSecurity")
                .build();
        KubernetesClientException rejected =
                new KubernetesClientException("Failure executing: POST. Received status: " + status, 403, status);

        assertThat(FailureCause.of(rejected)).isEqualTo(new FailureCause("Forbidden", status.getMessage(), false));
        assertThat(FailureCause.describe(new KubernetesClientException("Operation failed.", rejected)))
                .isEqualTo(status.getMessage());
    }

    @Test
    void reportsTheCauseOfAConnectionFailure() {
        assertThat(FailureCause.describe(
                        new KubernetesClientException("Operation failed.", new ConnectException("Connection refused"))))
                .isEqualTo("Operation failed. Connection refused");
    }
}
