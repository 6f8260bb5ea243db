package io.davit.controllers.workloads.statefulsets;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PvcOwnersTest {

    private static final Pod POD = new PodBuilder()
            .withNewMetadata()
            .withName("web-0")
            .withUid("pod")
            .endMetadata()
            .build();

    private static StatefulSet statefulSet(String whenDeleted) {
        return new StatefulSetBuilder()
                .withNewMetadata()
                .withName("web")
                .withUid("set")
                .endMetadata()
                .withNewSpec()
                .withNewPersistentVolumeClaimRetentionPolicy(whenDeleted, "Retain")
                .endSpec()
                .build();
    }

    private static OwnerReference owner(String kind, String name, String uid, boolean controls) {
        return new OwnerReferenceBuilder()
                .withKind(kind)
                .withName(name)
                .withUid(uid)
                .withController(controls)
                .build();
    }

    @ParameterizedTest
    @CsvSource({
        "Delete, StatefulSet, web, set, true, false",
        "Delete, StatefulSet, web, other, true, true",
        "Delete, Pod, web-0, before, true, true",
        "Delete, Database, db, d, true, true",
        "Delete, Database, db, d, false, false",
        "Retain, Database, db, d, true, false",
    })
    void detectsAPvcOwnedByAnotherController(
            String whenDeleted, String kind, String name, String uid, boolean controls, boolean conflict) {
        PvcOwners owners = new PvcOwners(statefulSet(whenDeleted), POD);

        assertThat(owners.hasUnexpectedController(List.of(owner(kind, name, uid, controls))))
                .isEqualTo(conflict);
    }

    @Test
    void keepsOtherOwnerReferences() {
        OwnerReference other = owner("Database", "db", "d", false);
        List<OwnerReference> before = List.of(other, owner("StatefulSet", "web", "set", true));

        assertThat(new PvcOwners(statefulSet("Delete"), POD).withOwner(Optional.of(POD), before))
                .extracting(OwnerReference::getUid)
                .containsExactly("d", "pod");
    }
}
