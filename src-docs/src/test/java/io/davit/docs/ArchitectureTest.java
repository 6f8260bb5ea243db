package io.davit.docs;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noMembers;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaMethodCall;
import com.tngtech.archunit.core.domain.JavaStaticInitializer;
import com.tngtech.archunit.core.domain.properties.HasName;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import com.tngtech.archunit.library.Architectures;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Enforces the documented architecture. Each rule states its reason. */
@ArchTag("slow")
@AnalyzeClasses(packages = "io.davit", importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {

    private static final Pattern JVM_PLATFORM = Pattern.compile("java\\..*\\.("
            + String.join(
                    "|",
                    "Thread#(<init>|of.*|startVirtualThread|sleep)",
                    "Executors#new(?!ThreadPerTask).*",
                    "(.*ThreadPoolExecutor|Timer|.*Random)#<init>",
                    "CompletableFuture#(.*Async|delayedExecutor|.*Timeout)",
                    "Object#wait",
                    "LockSupport#park.*",
                    "System#(nanoTime|currentTimeMillis)",
                    "(Instant|.*DateTime)#now",
                    "(Clock|InstantSource)#system.*",
                    "ThreadLocalRandom#current",
                    "UUID#randomUUID",
                    "Math#random")
            + ")");

    /** What the public {@code ReviewEndpoint} returns and throws. */
    private static final Set<String> REVIEW_ENDPOINT_TYPES = Set.of(
            "io.davit.webhook.review.AdmissionReviews$Answer", "io.davit.webhook.review.MalformedReviewException");

    private static final String RECONCILE = "io.davit.operator.runtime.reconcile";

    private static final String PROTOBUF_CLASS = ".*Proto(\\$.*)?";

    @ArchTest
    static final ArchRule modulesImportOnlyLowerLayers = classes()
            .should(importOnlyLowerModules())
            .because("each layer can then be understood, tested and replaced without those above it");

    @ArchTest
    static final ArchRule packagesHaveNoCycles = classes()
            .should(beInNoCycleOfPackages())
            .because("two packages that need each other are one package with two names");

    @ArchTest
    static final ArchRule noClassIsDeprecated =
            noClasses().should().beAnnotatedWith(Deprecated.class).because("no code is kept only for old programs");

    @ArchTest
    static final ArchRule noMemberIsDeprecated = noMembers()
            .that()
            .areDeclaredInClassesThat()
            .haveNameNotMatching(PROTOBUF_CLASS)
            .should()
            .beAnnotatedWith(Deprecated.class)
            .because("no code is kept only for old programs");

    @ArchTest
    static final ArchRule onlyNetworkPackagesUseReactorAndNetty = noClasses()
            .that()
            .resideOutsideOfPackages(
                    Module.APISERVER.packagePattern(),
                    Module.CONSOLE.packagePattern(),
                    Module.BENCH.packagePattern(),
                    "io.davit.operator.runtime.connection..",
                    "io.davit.test.fault..",
                    "io.davit.loadbalancer.http..",
                    "io.davit.kubelet.server..",
                    "io.davit.kubelet.simulation.http..",
                    Module.GRPC.packagePattern())
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("reactor..", "org.reactivestreams..", "io.netty..")
            .because("servers and clients are reactive at the edge and plain blocking Java inside");

    @ArchTest
    static final ArchRule lowerServerLayersDoNotUseSpring = noClasses()
            .that()
            .resideOutsideOfPackages(clientModulePackagesAnd(
                    Module.APISERVER,
                    Module.STARTER,
                    Module.CONSOLE_STARTER,
                    Module.STANDALONE,
                    Module.TEST,
                    Module.DEVELOPMENT,
                    Module.APPLICATION))
            .and()
            .resideOutsideOfPackage("io.davit.console.oidc..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("org.springframework..")
            .because("the lower layers must run in any JVM, started by anything");

    @ArchTest
    static final ArchRule serverModulesDoNotUseKubernetesClients = noClasses()
            .that()
            .resideOutsideOfPackages(clientModulePackagesAnd(
                    Module.TEST,
                    Module.DEVELOPMENT,
                    Module.ASSEMBLY,
                    Module.STANDALONE,
                    Module.APPLICATION,
                    Module.KINDS_GENERATOR))
            .and()
            .resideOutsideOfPackage("io.davit.admin.client..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("io.fabric8..", "io.javaoperatorsdk..", "io.kubernetes..")
            .because("operators must run unchanged on any cluster, so the server shares no code with clients;"
                    + " only what starts both halves knows both");

    @ArchTest
    static final ArchRule onlyBackupVerificationUsesTheServer = noClasses()
            .that()
            .resideInAPackage(Module.BACKUP.packagePattern())
            .and()
            .resideOutsideOfPackage("io.davit.backup.verification..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(Module.APISERVER.packagePattern(), Module.REGISTRY.packagePattern())
            .because("a backup is restored into an API server of its own; the operator itself runs on any cluster");

    @ArchTest
    static final ArchRule bundledOperatorsUseOnlyPublicApi = noClasses()
            .that()
            .resideInAnyPackage(
                    Module.BACKUP.packagePattern(),
                    Module.ETCD_SNAPSHOT.packagePattern(),
                    Module.HPA.packagePattern(),
                    Module.LOCATIONS.packagePattern(),
                    Module.REPOSITORY.packagePattern(),
                    Module.ADMISSION_WEBHOOKS.packagePattern())
            .should()
            .dependOnClassesThat(areInternalToTheSdk())
            .because("what Davit's own operators need, users' operators need too");

    @ArchTest
    static final ArchRule serverUsesJackson3 = noClasses()
            .that()
            .resideOutsideOfPackages(clientModulePackagesAnd(Module.TEST, Module.DEVELOPMENT, Module.KINDS_GENERATOR))
            .should()
            .dependOnClassesThat(resideInJackson2())
            .because("two object trees in one half would be converted into each other for ever");

    @ArchTest
    static final ArchRule regexesAreCompiledOnlyInStaticInitializers = noClasses()
            .that()
            .resideOutsideOfPackages(
                    // Its Pattern is made of constants: names have fixed forms.
                    "io.davit.model.name..",
                    Module.BENCH.packagePattern(),
                    Module.APPLICATION.packagePattern(),
                    Module.TEST.packagePattern())
            .should()
            .callMethodWhere(compilesAPatternAtRunTime())
            .because(
                    "a pattern that is no constant may be a user's: RE2 cannot be made to run for ever, java.util.regex can");

    @ArchTest
    static final ArchRule theRuntimeTakesThreadsTimeAndRandomnessFromItsPlatform = noClasses()
            .that()
            .resideInAPackage("io.davit.operator.runtime..")
            // These serve the process and its connections, and take no part in a reconciliation.
            .and()
            .resideOutsideOfPackages(
                    "..boot",
                    "..connection",
                    "..explain",
                    "..heap",
                    "..kubeconfig",
                    "..management",
                    "..metrics",
                    "..schedule",
                    "..training")
            // These only measure or log, or run java-operator-sdk, which has its own threads.
            .and()
            .haveNameNotMatching(".*\\.(WorkQueue|LogContext|JosdkMetrics|LeaderOnlyExecutor)(\\$.*)?")
            .should()
            .accessTargetWhere(DescribedPredicate.describe(
                    "is a thread, a timer, a clock or a random source of the JVM",
                    access -> JVM_PLATFORM
                            .matcher(access.getTargetOwner().getName() + "#" + access.getName())
                            .matches()))
            .because("one seed must decide everything that happens in a lifecycle test");

    @ArchTest
    static final ArchRule theReconcileCoreImportsOneWay = Architectures.layeredArchitecture()
            .consideringOnlyDependenciesInLayers()
            .layer("startup")
            .definedBy(RECONCILE + ".startup")
            .layer("queue")
            .definedBy(RECONCILE + ".queue")
            .layer("preview")
            .definedBy(RECONCILE + ".preview")
            .layer("reconciliation")
            .definedBy(JavaClass.Predicates.resideInAPackage(RECONCILE + "..")
                    .and(JavaClass.Predicates.resideOutsideOfPackages(
                            RECONCILE + ".startup", RECONCILE + ".queue", RECONCILE + ".preview")))
            .whereLayer("startup")
            .mayNotBeAccessedByAnyLayer()
            .whereLayer("queue")
            .mayOnlyBeAccessedByLayers("startup")
            .whereLayer("preview")
            .mayOnlyBeAccessedByLayers("startup")
            .because("a reconciliation can then be read without knowing how it is started, queued or previewed");

    @ArchTest
    static final ArchRule onlyTheOperatorFactoryKnowsRollouts = noClasses()
            .that()
            .resideInAPackage("io.davit.operator..")
            .and()
            .resideOutsideOfPackage(RECONCILE + ".rollout")
            .and()
            .doNotHaveFullyQualifiedName(RECONCILE + ".startup.OperatorFactory")
            .should()
            .dependOnClassesThat()
            .resideInAPackage(RECONCILE + ".rollout")
            .because("a reader can then skip paced rollouts, which are behind UpdatePolicy");

    @ArchTest
    static final ArchRule aReconciliationUsesOnlyEffectsAndMembers = noClasses()
            .that()
            .haveNameMatching(Pattern.quote(RECONCILE + ".Reconciliation") + "(\\$.*)?")
            .should()
            .dependOnClassesThat(JavaClass.Predicates.resideInAnyPackage(
                            RECONCILE + ".call",
                            RECONCILE + ".disruption",
                            RECONCILE + ".external",
                            RECONCILE + ".task")
                    .and(DescribedPredicate.not(
                            HasName.Predicates.nameMatching(".*\\.(Effects|Members)(\\$Factory)?"))))
            .because("a reader can then skip external calls, tasks and guarded members by these two names");

    @ArchTest
    static final ArchRule onlyCurrentResourcePatchesTheResource = noClasses()
            .that()
            .resideInAPackage(RECONCILE + "..")
            .and()
            .doNotHaveSimpleName("CurrentResource")
            // These patch Leases and dependents.
            .and()
            .haveNameNotMatching(".*\\.(AnnotatedLease|MemberClient|Rollouts)")
            .should()
            .accessTargetWhere(DescribedPredicate.describe(
                    "sends a merge patch",
                    access -> access.getName().equals("merge")
                            && Set.of("ApiClient", "ConditionalPatch")
                                    .contains(access.getTargetOwner().getSimpleName())))
            .because("each write must have a precondition, and the next one must build on its response");

    @ArchTest
    static final ArchRule packagesAreNullMarked = classes()
            .that()
            .haveSimpleNameNotEndingWith("package-info")
            .should(resideInANullMarkedPackage())
            .because("null is then said, not guessed, and NullAway checks it");

    @ArchTest
    static final ArchRule packagesHaveNoGenericNames = noClasses()
            .should()
            .resideInAnyPackage(
                    "..util..", "..utils..", "..common..", "..impl..", "..helper..", "..manager..", "..misc..")
            .because("a package is a feature, and these names say nothing about one");

    @ArchTest
    static final ArchRule onlyTheApplicationUsesPicocli = noClasses()
            .that()
            .resideOutsideOfPackages(Module.APPLICATION.packagePattern())
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("picocli..")
            .because("only the application has a command line");

    /** As in Spring Boot, the name of an auto-configuration class is public, and its content is not. */
    private static DescribedPredicate<JavaClass> areInternalToTheSdk() {
        return JavaClass.Predicates.resideInAnyPackage(
                        Module.OPERATOR.packagePattern(), "io.davit.operator.plan..", Module.WEBHOOK.packagePattern())
                .and(DescribedPredicate.describe(
                        "are not public API",
                        type -> !PublicApi.contains(type.getName())
                                && !type.getName().endsWith("AutoConfiguration")
                                && !REVIEW_ENDPOINT_TYPES.contains(type.getName())));
    }

    /** The packages of these modules and of the clients' half, for rules about the server's. */
    private static String[] clientModulePackagesAnd(Module... others) {
        return Stream.concat(Stream.of(others), Stream.of(Module.values()).filter(Module::isClient))
                .map(Module::packagePattern)
                .toArray(String[]::new);
    }

    private static ArchCondition<JavaClass> beInNoCycleOfPackages() {
        return new ArchCondition<>("be in no cycle of packages") {
            private final PackageCycles cycles = new PackageCycles();

            @Override
            public void check(JavaClass item, ConditionEvents events) {
                cycles.addDependencies(item);
            }

            @Override
            public void finish(ConditionEvents events) {
                cycles.findCycles().forEach(cycle -> events.add(SimpleConditionEvent.violated(cycle, cycle)));
            }
        };
    }

    private static ArchCondition<JavaClass> importOnlyLowerModules() {
        return new ArchCondition<>("import only modules below their own") {
            @Override
            public void check(JavaClass item, ConditionEvents events) {
                Optional<Module> source = Module.forPackage(item.getPackageName());
                if (source.isEmpty()) {
                    events.add(SimpleConditionEvent.violated(
                            item, item.getName() + " belongs to no known module: add its package to Module"));
                    return;
                }
                for (Dependency dependency : item.getDirectDependenciesFromSelf()) {
                    JavaClass target = dependency.getTargetClass().getBaseComponentType();
                    if (!target.getPackageName().startsWith("io.davit")) {
                        continue;
                    }
                    Optional<Module> other = Module.forPackage(target.getPackageName());
                    if (other.isEmpty() || !source.get().mayImport(other.get())) {
                        events.add(SimpleConditionEvent.violated(item, dependency.getDescription()));
                    }
                }
            }
        };
    }

    private static ArchCondition<JavaClass> resideInANullMarkedPackage() {
        return new ArchCondition<>("reside in a package whose package-info is @NullMarked") {
            @Override
            public void check(JavaClass item, ConditionEvents events) {
                if (!item.getPackage().isAnnotatedWith(NullMarked.class)) {
                    events.add(SimpleConditionEvent.violated(
                            item, item.getPackageName() + " has no @NullMarked package-info.java: " + item.getName()));
                }
            }
        };
    }

    private static DescribedPredicate<JavaMethodCall> compilesAPatternAtRunTime() {
        return DescribedPredicate.describe(
                "compiles a java.util.regex.Pattern outside of a static initializer",
                call -> call.getTargetOwner().isEquivalentTo(Pattern.class)
                        && (call.getName().equals("compile") || call.getName().equals("matches"))
                        && !(call.getOrigin() instanceof JavaStaticInitializer));
    }

    static DescribedPredicate<JavaClass> resideInJackson2() {
        return DescribedPredicate.describe(
                "belong to Jackson 2 (its annotations, which Jackson 3 shares, aside)",
                target -> target.getPackageName().startsWith("com.fasterxml.jackson.")
                        && !target.getPackageName().startsWith("com.fasterxml.jackson.annotation"));
    }
}
