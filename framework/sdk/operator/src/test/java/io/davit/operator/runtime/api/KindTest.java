package io.davit.operator.runtime.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.rbac.Role;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KindTest {

    private static final Kind<Role> ROLE_KIND = Kind.of(Role.class);

    @Test
    void escapesNamesInPaths() {
        assertThat(ROLE_KIND.path("a?b", "system:a b?c#d%e+ü"))
                .endsWith("/namespaces/a%3Fb/roles/system:a%20b%3Fc%23d%25e%2B%C3%BC");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ".", "..", "a/status", "../b"})
    void rejectsNamesThatAreNotValidPathSegments(String name) {
        assertThatThrownBy(() -> ROLE_KIND.path("default", name)).hasMessageContaining("is not a valid name");
        assertThatThrownBy(() -> ROLE_KIND.path(name, "a")).hasMessageContaining("is not a valid name");
    }
}
