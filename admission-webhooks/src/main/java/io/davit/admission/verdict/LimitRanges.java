package io.davit.admission.verdict;

import io.davit.admission.known.ParamResolver;
import io.davit.model.GroupVersionKind;
import io.davit.policy.PolicyRequest;
import io.davit.registry.admission.LimitRanger;
import java.util.Collection;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.node.ObjectNode;

/**
 * Gives a pod template the requests and limits that its pods will get from their namespace.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/policy/limit-range/">Limit Ranges</a>
 */
public final class LimitRanges {

    public static final GroupVersionKind KIND = new GroupVersionKind("", "v1", "LimitRange");

    private LimitRanges() {}

    /** Returns any other request unchanged. That includes a pod's, to which the API server has applied the defaults. */
    static PolicyRequest applyToTemplate(PolicyRequest request, ParamResolver resolver) {
        Collection<ObjectNode> ranges = resolver.clusterObjects().in(KIND, request.namespace());
        ObjectNode object = request.object(request.requestVersion());
        if (ranges.isEmpty() || object == null) {
            return request;
        }
        if (RequestView.isTemplate(request)) {
            return RequestView.asCreate(request, withDefaults(object, JsonPointer.empty(), ranges));
        }
        ObjectNode old = request.oldObject(request.requestVersion());
        return Workload.of(request)
                .map(Workload::templatePointer)
                .<PolicyRequest>map(template -> new RequestView(
                        request,
                        request.requestVersion(),
                        withDefaults(object, template, ranges),
                        old == null ? null : withDefaults(old, template, ranges)))
                .orElse(request);
    }

    private static ObjectNode withDefaults(ObjectNode object, JsonPointer template, Collection<ObjectNode> ranges) {
        ObjectNode copy = object.deepCopy();
        if (copy.at(template) instanceof ObjectNode pod) {
            ranges.forEach(range -> LimitRanger.applyDefaults(pod, range));
        }
        return copy;
    }
}
