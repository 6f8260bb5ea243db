package io.davit.admin.audit;

import io.davit.model.image.ImageReference;
import java.util.Optional;
import java.util.Set;

/** A cluster add-on that a check looks for, detected by its image names. */
enum AddOn {
    MONITORING("prometheus vmagent victoria-metrics alloy grafana-agent datadog-agent cluster-agent cloudwatch-agent"
            + " newrelic-infrastructure nri-kubernetes dynatrace-operator elastic-agent metricbeat"
            + " opentelemetry-collector opentelemetry-collector-contrib opentelemetry-collector-k8s"),
    LOG_COLLECTOR("fluent-bit fluentd fluentd-kubernetes-daemonset aws-for-fluent-bit vector promtail alloy filebeat"
            + " elastic-agent datadog-agent opentelemetry-collector-contrib opentelemetry-collector-k8s"),
    TRACING("jaeger jaeger-collector jaeger-operator tempo zipkin zipkin-slim"),
    IMAGE_SCANNER("trivy-operator kubevuln clair neuvector-scanner"),
    GITOPS("argocd kustomize-controller fleet-agent"),
    NODE_AUTOSCALER("cluster-autoscaler karpenter"),
    CNI("cilium calico-node flannel antrea-agent-ubuntu kube-router amazon-k8s-cni kube-ovn weave-kube kindnetd"),
    EXTERNAL_DNS("external-dns"),
    SERVICE_MESH("istiod pilot linkerd-destination kuma-cp consul-k8s-control-plane"),
    CLUSTER_API("cluster-api-controller");

    private final String imageNames;

    AddOn(String imageNames) {
        this.imageNames = imageNames;
    }

    /**
     * Finds a workload that runs this add-on. Workload names are matched too, because some images are just called
     * {@code agent} or {@code controller}.
     */
    Optional<ClusterObject> findWorkload(Cluster cluster) {
        Set<String> names = Set.of(imageNames.split(" "));
        return Workload.listAll(cluster)
                .filter(each -> each.replicas() > 0)
                .filter(each -> names.contains(each.object().name())
                        || each.containers()
                                .anyMatch(container -> names.contains(ImageReference.of(
                                                container.path("image").asString(""))
                                        .baseName())))
                .map(Workload::object)
                .findFirst();
    }

    /** Returns a pass if the add-on is running, otherwise {@code missing}. */
    Outcome passIfRunning(Cluster cluster, Outcome missing) {
        return findWorkload(cluster)
                .<Outcome>map(object -> new Outcome.Passed("found " + object.displayName()))
                .orElse(missing);
    }
}
