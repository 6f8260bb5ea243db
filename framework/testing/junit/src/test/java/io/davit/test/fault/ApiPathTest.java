package io.davit.test.fault;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ApiPathTest {

    @Test
    void parsesAnObjectAndItsSubresource() {
        assertThat(ApiPath.parse("/api/v1/namespaces/shop/secrets/login"))
                .isEqualTo(new ApiPath("v1", "shop", "secrets", "login", ""));
        assertThat(ApiPath.parse("/apis/apps/v1/namespaces/shop/deployments/web/scale"))
                .isEqualTo(new ApiPath("apps/v1", "shop", "deployments", "web", "scale"));
    }

    @Test
    void parsesCollectionPaths() {
        assertThat(ApiPath.parse("/apis/batch/v1/jobs")).isEqualTo(new ApiPath("batch/v1", null, "jobs", "", ""));
        assertThat(ApiPath.parse("/api/v1/namespaces/shop/pods")).isEqualTo(new ApiPath("v1", "shop", "pods", "", ""));
    }

    @Test
    void parsesANamespaceAsAnObject() {
        assertThat(ApiPath.parse("/api/v1/namespaces/shop"))
                .isEqualTo(new ApiPath("v1", null, "namespaces", "shop", ""));
        assertThat(ApiPath.parse("/api/v1/namespaces/shop/finalize"))
                .isEqualTo(new ApiPath("v1", null, "namespaces", "shop", "finalize"));
    }

    @Test
    void returnsNullForNonResourcePaths() {
        assertThat(ApiPath.parse("/version")).isNull();
        assertThat(ApiPath.parse("/apis/apps/v1")).isNull();
    }
}
