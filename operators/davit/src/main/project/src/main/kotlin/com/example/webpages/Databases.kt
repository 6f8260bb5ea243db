package com.example.webpages

import io.davit.operator.Admission
import io.davit.operator.Check
import io.davit.operator.Cleanup
import io.davit.operator.Desired
import io.davit.operator.External
import io.davit.operator.Operator
import io.davit.operator.Reported
import io.davit.operator.Stalled
import io.fabric8.kubernetes.api.model.ConfigMap
import io.fabric8.kubernetes.api.model.ConfigMapBuilder
import org.slf4j.LoggerFactory

/** Provisions each Database, and publishes its URL. The same class also runs in a cluster. */
@Operator
class Databases {

    private val log = LoggerFactory.getLogger(Databases::class.java)

    @Check
    fun grows(database: Database, admission: Admission<Database>) {
        if (admission.old().filter { database.spec.gigabytes < it.spec.gigabytes }.isPresent) {
            throw Stalled("Shrinking", "spec.gigabytes: a database cannot shrink")
        }
    }

    // Call your provider here. Davit repeats the call after an edit or a restart, so it must be idempotent.
    @External
    fun url(database: Database): String {
        log.info("Provisioning {} with {} GB", id(database), database.spec.gigabytes)
        return "postgresql://db.example.com/${id(database)}"
    }

    @Cleanup("url")
    fun drop(database: Database) {
        log.info("Dropping {}", id(database))
    }

    @Desired
    fun connection(database: Database, url: String): ConfigMap = ConfigMapBuilder().addToData("url", url).build()

    @Reported
    fun status(database: Database, url: String): Database.Status = Database.Status(url)

    private fun id(database: Database) = "${database.metadata.namespace}_${database.metadata.name}"
}
