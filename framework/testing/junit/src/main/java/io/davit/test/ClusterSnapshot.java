package io.davit.test;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;

/** The objects of all kinds at one moment, for an {@linkplain TestCluster#addInvariant invariant}. */
public interface ClusterSnapshot {

    /** Returns what {@link TestCluster#list} would have returned at that moment. */
    <T extends HasMetadata> List<T> list(Class<T> kind);
}
