package io.davit.controllers;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.controllers.accounts.ServiceAccountController;
import io.davit.test.DavitExtension;
import io.davit.test.RunningDavit;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(DavitExtension.class)
class StartupTest {

    private static final String ZERO_SERVICE_ACCOUNT_QUOTA = """
            apiVersion: v1
            kind: ResourceQuota
            metadata: {name: none, namespace: default}
            spec: {hard: {count/serviceaccounts: 0}}
            status: {hard: {count/serviceaccounts: 0}, used: {count/serviceaccounts: 0}}
            """;

    @Test
    void isNotReadyWhileAQuotaBlocksTheDefaultServiceAccount(RunningDavit davit) {
        davit.client().resource(ZERO_SERVICE_ACCOUNT_QUOTA).create();
        davit.client().resource(ZERO_SERVICE_ACCOUNT_QUOTA).updateStatus();

        try (ControlPlane plane = ControlPlane.start(davit.config("admin"), List.of(new ServiceAccountController()))) {
            assertThat(plane.awaitReady(Duration.ofMillis(200))).contains("ServiceAccount default/default");

            davit.client().resource(ZERO_SERVICE_ACCOUNT_QUOTA).delete();

            assertThat(plane.awaitReady()).isEmpty();
        }
    }
}
