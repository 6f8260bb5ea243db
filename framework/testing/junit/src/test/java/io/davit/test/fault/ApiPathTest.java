package io.davit.test.fault;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ApiPathTest {

    @Test
    void parsesAnObjectAndItsSubresource() {
        assertThat(ApiPath.of("/api/v1/namespaces/shop/secrets/login"))
                .isEqualTo(new ApiPath("v1", "shop", "secrets", "login", ""));
        assertThat(ApiPath.of("/apis/apps/v1/namespaces/shop/deployments/web/scale"))
                .isEqualTo(new ApiPath("apps/v1", "shop", "deployments", "web", "scale"));
    }

    @Test
    void findsCollections() {
        assertThat(ApiPath.of("/apis/batch/v1/jobs")).isEqualTo(new ApiPath("batch/v1", null, "jobs", "", ""));
        assertThat(ApiPath.of("/api/v1/namespaces/shop/pods")).isEqualTo(new ApiPath("v1", "shop", "pods", "", ""));
    }

    @Test
    void parsesANamespaceAsAnObject() {
        assertThat(ApiPath.of("/api/v1/namespaces/shop")).isEqualTo(new ApiPath("v1", null, "namespaces", "shop", ""));
        assertThat(ApiPath.of("/api/v1/namespaces/shop/finalize"))
                .isEqualTo(new ApiPath("v1", null, "namespaces", "shop", "finalize"));
    }

    @Test
    void ignoresOtherPaths() {
        assertThat(ApiPath.of("/version")).isNull();
        assertThat(ApiPath.of("/apis/apps/v1")).isNull();
    }
}
