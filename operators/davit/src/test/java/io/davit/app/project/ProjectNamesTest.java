package io.davit.app.project;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProjectNamesTest {

    @Test
    void derivesPackageFromReversedGroupAndProjectName() {
        assertThat(ProjectNames.of("web-pages", "my-shop.example.com", null))
                .isEqualTo(new ProjectNames("web-pages", "my-shop.example.com", "com.example.myshop.webpages"));
    }

    @Test
    void derivesMavenGroupIdFromParentPackage() {
        assertThat(ProjectNames.of("web-pages", "example.com", "org.acme.pages").groupId())
                .isEqualTo("org.acme");
    }

    @ParameterizedTest
    @CsvSource({
        "Web Pages,  example.com,         com.example.x, such as web-pages",
        "x-,         example.com,         com.example.x, such as web-pages",
        "x,          example,             com.example.x, such as example.com",
        "x,          Example.com,         com.example.x, such as example.com",
        "x,          apps.k8s.io,         com.example.x, reserved for Kubernetes",
        "x,          example.com,         com.new.x,     such as com.example.webpages",
        "x,          example.com,         x,             such as com.example.webpages",
        "x,          123.example,         ,              such as com.example.webpages"
    })
    void rejectsInvalidNamesWithASuggestion(String project, String group, String packageName, String remedy) {
        assertThatThrownBy(() -> ProjectNames.of(project, group, packageName))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(remedy);
    }
}
