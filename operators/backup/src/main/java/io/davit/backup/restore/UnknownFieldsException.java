package io.davit.backup.restore;

import io.fabric8.kubernetes.client.KubernetesClientException;

/** The rejection of an object that has fields which the cluster's schema lacks. Its message names them. */
final class UnknownFieldsException extends KubernetesClientException {

    private static final long serialVersionUID = 1;

    UnknownFieldsException(KubernetesClientException rejection) {
        super(rejection.getMessage(), rejection.getCode(), rejection.getStatus());
    }
}
