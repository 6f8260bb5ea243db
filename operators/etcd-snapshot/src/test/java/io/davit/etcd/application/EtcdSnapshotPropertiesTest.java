package io.davit.etcd.application;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.StandardEnvironment;

class EtcdSnapshotPropertiesTest {

    @Test
    void theDefaultScratchDirectoryIsWritable() {
        EtcdSnapshotProperties defaults =
                Binder.get(new StandardEnvironment()).bindOrCreate("davit.etcd-snapshot", EtcdSnapshotProperties.class);

        assertThat(defaults.scratchDirectoryOrDefault())
                .isAbsolute()
                .isDirectory()
                .isWritable();
    }
}
