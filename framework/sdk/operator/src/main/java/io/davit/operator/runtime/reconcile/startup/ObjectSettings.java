package io.davit.operator.runtime.reconcile.startup;

import io.davit.operator.CommonMetadata;
import io.davit.operator.HomeCluster;
import io.davit.operator.runtime.reconcile.placement.Target;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What the application has set for the objects of all its operators in one cluster.
 *
 * @param targets returns the current targets, which can change while the application runs
 */
public record ObjectSettings(
        HomeCluster home,
        Supplier<List<Target>> targets,
        @Nullable CommonMetadata commonMetadata) {

    public static final ObjectSettings NONE = new ObjectSettings(HomeCluster.DEFAULT, List::of, null);
}
