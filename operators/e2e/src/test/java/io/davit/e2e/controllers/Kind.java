package io.davit.e2e.controllers;

import java.util.Locale;

/** The kinds that are compared, named as in the API. */
enum Kind {
    Deployment("apps"),
    ReplicaSet("apps"),
    StatefulSet("apps"),
    DaemonSet("apps"),
    ControllerRevision("apps"),
    Job("batch"),
    Pod(""),
    PersistentVolumeClaim(""),
    Service(""),
    Endpoints(""),
    EndpointSlice("discovery.k8s.io");

    private final String group;

    Kind(String group) {
        this.group = group;
    }

    String group() {
        return group;
    }

    String plural() {
        return name().toLowerCase(Locale.ROOT) + (this == Endpoints ? "" : "s");
    }

    String path(String namespace) {
        return (group.isEmpty() ? "/api" : "/apis/" + group) + "/v1/namespaces/" + namespace + "/" + plural();
    }
}
