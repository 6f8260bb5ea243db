package io.davit.backup.application;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;

class BackupPropertiesTest {

    @Test
    void hasNoLocalDirectoryByDefault() {
        assertThat(new Binder(new MapConfigurationPropertySource())
                        .bindOrCreate("davit.backup", BackupProperties.class))
                .isEqualTo(new BackupProperties(null, null, 2));
    }
}
