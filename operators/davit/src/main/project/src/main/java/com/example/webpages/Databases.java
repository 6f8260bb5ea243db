package com.example.webpages;

import io.davit.operator.Admission;
import io.davit.operator.Check;
import io.davit.operator.Cleanup;
import io.davit.operator.Desired;
import io.davit.operator.External;
import io.davit.operator.Operator;
import io.davit.operator.Reported;
import io.davit.operator.Stalled;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Provisions each Database, and publishes its URL. The same class also runs in a cluster. */
@Operator
class Databases {

    private static final Logger LOG = LoggerFactory.getLogger(Databases.class);

    @Check
    void grows(Database database, Admission<Database> admission) {
        if (admission.old().filter(old -> database.getSpec().gigabytes() < old.getSpec().gigabytes()).isPresent()) {
            throw new Stalled("Shrinking", "spec.gigabytes: a database cannot shrink");
        }
    }

    // Call your provider here. Davit repeats the call after an edit or a restart, so it must be idempotent.
    @External
    String url(Database database) {
        LOG.info("Provisioning {} with {} GB", id(database), database.getSpec().gigabytes());
        return "postgresql://db.example.com/" + id(database);
    }

    @Cleanup("url")
    void drop(Database database) {
        LOG.info("Dropping {}", id(database));
    }

    @Desired
    ConfigMap connection(Database database, String url) {
        return new ConfigMapBuilder().addToData("url", url).build();
    }

    @Reported
    Database.Status status(Database database, String url) {
        return new Database.Status(url);
    }

    private static String id(Database database) {
        return database.getMetadata().getNamespace() + "_" + database.getMetadata().getName();
    }
}
