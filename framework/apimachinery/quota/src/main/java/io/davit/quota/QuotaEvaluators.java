package io.davit.quota;

import io.davit.model.GroupResource;
import java.util.Map;
import tools.jackson.databind.node.ObjectNode;

/** The evaluators for kinds whose quota covers more than the number of objects. */
final class QuotaEvaluators {

    /** A no-op meter for Events and for resources that are never stored. */
    private static final QuotaEvaluator NO_OP_EVALUATOR = new QuotaEvaluator() {
        @Override
        public boolean matchesResource(String resource) {
            return false;
        }

        @Override
        public ResourceList usage(ObjectNode object) {
            return ResourceList.empty();
        }
    };

    static final Map<GroupResource, QuotaEvaluator> BY_RESOURCE = Map.ofEntries(
            Map.entry(new GroupResource("", "pods"), new PodEvaluator()),
            Map.entry(new GroupResource("", "services"), new ServiceEvaluator()),
            Map.entry(new GroupResource("", "persistentvolumeclaims"), new PvcEvaluator()),
            Map.entry(new GroupResource("resource.k8s.io", "resourceclaims"), new ResourceClaimEvaluator()),
            Map.entry(new GroupResource("", "bindings"), NO_OP_EVALUATOR),
            Map.entry(new GroupResource("", "events"), NO_OP_EVALUATOR),
            Map.entry(new GroupResource("events.k8s.io", "events"), NO_OP_EVALUATOR),
            Map.entry(new GroupResource("authorization.k8s.io", "localsubjectaccessreviews"), NO_OP_EVALUATOR));

    private QuotaEvaluators() {}
}
