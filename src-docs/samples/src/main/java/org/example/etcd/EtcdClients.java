package org.example.etcd;

import io.fabric8.kubernetes.api.model.Secret;
import org.springframework.stereotype.Component;

/** Creates the client of each cluster. Tests replace this bean. */
@Component
class EtcdClients {

    EtcdClient of(EtcdCluster cluster, Secret tls) {
        return new EtcdClient(cluster, tls);
    }
}
