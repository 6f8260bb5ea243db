package io.davit.crds;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.crds.autoscaling.Autoscaler;
import io.davit.crds.backup.Backup;
import io.davit.crds.backup.BackupLocation;
import io.davit.crds.backup.BackupRun;
import io.davit.crds.backup.BackupRunDeletion;
import io.davit.crds.backup.Restore;
import io.davit.crds.etcd.EtcdMaintenance;
import io.davit.crds.etcd.EtcdRestore;
import io.davit.crds.etcd.EtcdSnapshot;
import io.davit.crds.etcd.EtcdSnapshotSchedule;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** fabric8's default serialization rejects unknown fields. */
class PlainClientTest {

    @ParameterizedTest
    @ValueSource(
            classes = {
                Autoscaler.class,
                Backup.class,
                BackupLocation.class,
                BackupRun.class,
                BackupRunDeletion.class,
                Restore.class,
                EtcdMaintenance.class,
                EtcdRestore.class,
                EtcdSnapshot.class,
                EtcdSnapshotSchedule.class
            })
    void readsTheStatusFieldsThatTheFrameworkAdds(Class<? extends CustomResource<?, ?>> type) {
        String json = "{\"status\": {\"observedGeneration\": -1, \"conditions\": []}}";

        assertThat(new KubernetesSerialization().unmarshal(json, type).getStatus())
                .isNotNull();
    }
}
