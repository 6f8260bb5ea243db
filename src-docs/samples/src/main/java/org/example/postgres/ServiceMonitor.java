package org.example.postgres;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;

/** The Prometheus Operator's kind, without a model of its fields. */
@Group("monitoring.coreos.com")
@Version("v1")
public class ServiceMonitor extends GenericKubernetesResource implements Namespaced {}
