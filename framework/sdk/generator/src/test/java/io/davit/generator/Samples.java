package io.davit.generator;

import java.util.List;
import java.util.stream.Stream;

/** The application classes of each sample. */
@SuppressWarnings("ImmutableEnumChecker")
public enum Samples {
    CERTIFICATE("certificate.Certificates", "certificate.Certificate"),
    CRONJOB("cronjob.CronJobs", "cronjob.CronJob"),
    MEMCACHED("memcached.Memcacheds", "memcached.Memcached"),
    SCHEMA("schema.Schemas", "schema.Schema"),
    SHAREDSECRET("sharedsecret.SharedSecrets"),
    TENANT("tenant.Tenants", "tenant.Tenant"),
    VERSIONS("cronjob.CronJobs", "versions.CronJobVersions"),
    WEBPAGE("webpage.WebPages", "webpage.WebPage");

    private final List<Class<?>> classes;

    Samples(String... names) {
        classes = Stream.of(names).<Class<?>>map(Samples::load).toList();
    }

    private static Class<?> load(String name) {
        try {
            return Class.forName(Samples.class.getPackageName() + ".samples." + name);
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException(e);
        }
    }

    public List<Class<?>> classes() {
        return classes;
    }
}
