package io.davit.docs;

import java.util.Arrays;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The modules and their dependencies: the architecture page's table as code. */
enum Module {
    MODEL("io.davit.model"),
    SCHEMA("io.davit.schema", MODEL),
    QUOTA("io.davit.quota", MODEL),
    RBAC("io.davit.rbac", MODEL),
    STORAGE("io.davit.storage", MODEL),
    ETCD_FILE("io.davit.etcdfile", MODEL),
    PKI("io.davit.pki", MODEL),
    GRPC("io.davit.grpc"),
    STORAGE_EMBEDDED("io.davit.storage.embedded", STORAGE),
    STORAGE_ENCRYPTION("io.davit.storage.encryption", STORAGE, GRPC),
    STORAGE_ETCD("io.davit.storage.etcd", STORAGE, PKI, GRPC),
    STORAGE_POSTGRESQL("io.davit.storage.postgresql", STORAGE),
    PATCH("io.davit.patch", SCHEMA),
    CEL("io.davit.cel", SCHEMA),
    POLICY("io.davit.policy", CEL, PATCH),
    KINDS("io.davit.kinds", SCHEMA, CEL),
    KINDS_GENERATOR("io.davit.kinds.generator", KINDS),
    BUILTIN("io.davit.builtin", KINDS, POLICY),
    REGISTRY("io.davit.registry", BUILTIN, POLICY, PATCH, CEL, QUOTA, RBAC, STORAGE),
    APISERVER("io.davit.apiserver", REGISTRY, PKI, STORAGE_ENCRYPTION),
    CONSOLE("io.davit.console", APISERVER),
    STARTER("io.davit.starter", APISERVER, STORAGE_ETCD, STORAGE_POSTGRESQL, STORAGE_EMBEDDED),
    CONSOLE_STARTER("io.davit.console.starter", CONSOLE, STARTER),
    ANNOTATIONS("io.davit.operator"),
    GENERATOR("io.davit.generator", ANNOTATIONS, KINDS),
    MAVEN_PLUGIN("io.davit.maven", MODEL),
    OPERATOR("io.davit.operator.runtime", ANNOTATIONS, MODEL),
    WEBHOOK("io.davit.webhook", OPERATOR, PKI),
    CRDS("io.davit.crds", ANNOTATIONS),
    ADMISSION_WEBHOOKS("io.davit.admission", APISERVER, WEBHOOK, CRDS),
    REPOSITORY("io.davit.repository", MODEL, PKI, STORAGE_ENCRYPTION),
    LOCATIONS("io.davit.locations", OPERATOR, CRDS, REPOSITORY),
    BACKUP("io.davit.backup", LOCATIONS, APISERVER),
    ETCD_SNAPSHOT("io.davit.etcd", LOCATIONS, ETCD_FILE, STORAGE_ETCD),
    TEST("io.davit.test", APISERVER, OPERATOR, WEBHOOK, GENERATOR),
    BENCH("io.davit.bench", PKI),
    SCHEDULER_PREDICATES("io.davit.scheduler.predicates"),
    SCHEDULER("io.davit.scheduler", SCHEDULER_PREDICATES, OPERATOR, CEL),
    HPA("io.davit.hpa", OPERATOR, CRDS, PKI),
    METRICS_SERVER("io.davit.metricsserver", OPERATOR, PKI),
    NETWORK("io.davit.network", OPERATOR, MODEL),
    DNS("io.davit.dns", NETWORK),
    KUBELET("io.davit.kubelet", SCHEDULER_PREDICATES, NETWORK, PKI),
    CRI("io.davit.cri", KUBELET, DNS, GRPC),
    LOAD_BALANCER("io.davit.loadbalancer", NETWORK, PKI),
    CONTROLLERS("io.davit.controllers", SCHEDULER_PREDICATES, OPERATOR, QUOTA, PKI),
    DIAGNOSIS("io.davit.diagnosis", CONTROLLERS),
    ASSEMBLY("io.davit.assembly", APISERVER, CONTROLLERS),
    STANDALONE("io.davit.standalone", ASSEMBLY, STARTER, WEBHOOK, SCHEDULER),
    OPERATOR_BENCH("io.davit.bench.operator", BENCH, OPERATOR, ADMISSION_WEBHOOKS, SCHEDULER, CONTROLLERS, HPA),
    TEST_CONTROLLERS("io.davit.test.controllers", TEST, CONTROLLERS, SCHEDULER, KUBELET, HPA),
    DEVELOPMENT("io.davit.development", CONSOLE, GENERATOR, CONTROLLERS, DIAGNOSIS, SCHEDULER, KUBELET),
    ADMIN("io.davit.admin", BACKUP, ADMISSION_WEBHOOKS, STORAGE_EMBEDDED, STORAGE_ETCD, ETCD_FILE),
    APPLICATION(
            "io.davit.app",
            ADMIN,
            ASSEMBLY,
            APISERVER,
            CONSOLE,
            STORAGE_EMBEDDED,
            ETCD_FILE,
            STORAGE_ETCD,
            STORAGE_POSTGRESQL,
            OPERATOR_BENCH,
            CONTROLLERS,
            DIAGNOSIS,
            SCHEDULER,
            KUBELET,
            CRI,
            HPA,
            BACKUP,
            ETCD_SNAPSHOT,
            ADMISSION_WEBHOOKS,
            METRICS_SERVER,
            NETWORK,
            DNS,
            LOAD_BALANCER);

    /** The public packages of the operator runtime, which implements them. */
    static final Set<String> OPERATOR_API_PACKAGES = Set.of(
            "io.davit.operator.cache",
            "io.davit.operator.client",
            "io.davit.operator.controller",
            "io.davit.operator.josdk");

    private final String packageName;
    private final Set<Module> dependencies;

    Module(String packageName, Module... dependencies) {
        this.packageName = packageName;
        this.dependencies =
                Stream.of(dependencies).flatMap(Module::importableModules).collect(Collectors.toUnmodifiableSet());
    }

    /** The module a package belongs to: the one with the longest matching name. */
    static Optional<Module> forPackage(String packageName) {
        if (OPERATOR_API_PACKAGES.contains(packageName)) {
            return Optional.of(OPERATOR);
        }
        String prefix = packageName + ".";
        return Arrays.stream(values())
                .filter(module ->
                        prefix.startsWith(module.packageName) && prefix.charAt(module.packageName.length()) == '.')
                .max(Comparator.comparingInt(module -> module.packageName.length()));
    }

    /** Whether this module may import the other: itself, or anything below. */
    boolean mayImport(Module other) {
        return other == this || dependencies.contains(other);
    }

    /** Whether it is in the half of the clients, which knows no server: annotations, generator, operators. */
    boolean isClient() {
        return Set.of(
                        ANNOTATIONS,
                        GENERATOR,
                        OPERATOR,
                        WEBHOOK,
                        ADMISSION_WEBHOOKS,
                        OPERATOR_BENCH,
                        SCHEDULER,
                        KUBELET,
                        CRI,
                        HPA,
                        CRDS,
                        LOCATIONS,
                        BACKUP,
                        ETCD_SNAPSHOT,
                        METRICS_SERVER,
                        NETWORK,
                        DNS,
                        LOAD_BALANCER,
                        CONTROLLERS,
                        DIAGNOSIS)
                .contains(this);
    }

    String packagePattern() {
        return packageName + "..";
    }

    private Stream<Module> importableModules() {
        return Stream.concat(Stream.of(this), dependencies.stream());
    }
}
