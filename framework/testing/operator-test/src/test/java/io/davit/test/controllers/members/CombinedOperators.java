package io.davit.test.controllers.members;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.davit.operator.BeforeDisruption;
import io.davit.operator.Check;
import io.davit.operator.Desired;
import io.davit.operator.Done;
import io.davit.operator.External;
import io.davit.operator.Join;
import io.davit.operator.Observed;
import io.davit.operator.Operator;
import io.davit.operator.Ready;
import io.davit.operator.Ref;
import io.davit.operator.Related;
import io.davit.operator.Resources;
import io.davit.operator.Stalled;
import io.davit.operator.Task;
import io.davit.operator.Waiting;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetSpec;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.springframework.util.DigestUtils;

/** Operators that combine guarded members with other features. */
final class CombinedOperators {
    private CombinedOperators() {}

    /** What the operators' methods do and see. */
    static final class Script {
        final List<String> calls = new CopyOnWriteArrayList<>();
        volatile Runnable guard = () -> {};
        volatile Runnable task = () -> {};
        volatile boolean primaryUp = true;

        void reset() {
            calls.clear();
            guard = () -> {};
            task = () -> {};
            primaryUp = true;
        }
    }

    abstract static class Guarded {
        final Script script;

        Guarded(Script script) {
            this.script = script;
        }

        @BeforeDisruption("members")
        void release(Quorum quorum, Pod pod) {
            script.guard.run();
        }

        @Join("members")
        void join(Quorum quorum, Pod pod) {
            script.calls.add("join " + Resources.name(pod));
        }
    }

    private static StatefulSet servers(Quorum quorum) {
        return quorum.statefulSet(Resources.name(quorum), quorum.getSpec().replicas());
    }

    @Operator(name = "compacted", selector = "for=compacted")
    static class Compacted extends Guarded {
        Compacted(Script script) {
            super(script);
        }

        @Desired
        StatefulSet members(Quorum quorum) {
            return servers(quorum);
        }

        @Task(on = "example.com/compact")
        void compact(Quorum quorum, @Ready StatefulSet members) {
            script.task.run();
        }
    }

    @Operator(name = "backed-up", selector = "for=backed-up")
    static class BackedUp extends Guarded {
        BackedUp(Script script) {
            super(script);
        }

        @Task(on = "spec.image")
        void backup(Quorum quorum) {
            script.task.run();
            script.calls.add("backup");
        }

        @Desired
        StatefulSet members(Quorum quorum, Done backup) {
            return servers(quorum);
        }
    }

    /** A workload whose rollout is stuck still has its old pod, so it is neither ready nor down. */
    @Operator(name = "deployed", selector = "for=deployed")
    static class Deployed {
        @Task(on = "spec.image")
        void backup(Quorum quorum) {}

        @Desired
        Deployment members(Quorum quorum, Done backup) {
            StatefulSetSpec spec = servers(quorum).getSpec();
            return new DeploymentBuilder()
                    .withNewSpec()
                    .withReplicas(1)
                    .withSelector(spec.getSelector())
                    .withTemplate(spec.getTemplate())
                    .endSpec()
                    .build();
        }

        @BeforeDisruption("members")
        void release(Quorum quorum, Deployment member, Done backup) {}
    }

    /** The proxies get each new image after the stores, which ignore its registry. */
    @Operator(name = "tiers", selector = "for=tiers")
    static class Tiers {
        @Desired("stores")
        StatefulSet stores(Quorum quorum) {
            StatefulSet set = quorum.statefulSet(Resources.name(quorum, "stores"), 2);
            Container container =
                    set.getSpec().getTemplate().getSpec().getContainers().getFirst();
            container.setImage(container.getImage().replace("registry.invalid/", ""));
            return set;
        }

        @Desired("proxies")
        StatefulSet proxies(Quorum quorum, @Ready StatefulSet stores) {
            return quorum.statefulSet(Resources.name(quorum, "proxies"), 2);
        }

        @BeforeDisruption("stores")
        void releaseStore(Quorum quorum, Pod pod) {}

        @BeforeDisruption("proxies")
        void releaseProxy(Quorum quorum, Pod pod) {}
    }

    @Operator(name = "failover", selector = "for=failover")
    static class Failover extends Guarded {
        Failover(Script script) {
            super(script);
        }

        /** Lets the image through admission, as if the webhook were unavailable. */
        @Check
        void image(Quorum quorum) {
            boolean reconciling = Stream.of(Thread.currentThread().getStackTrace())
                    .anyMatch(frame -> frame.getClassName().endsWith(".Reconciliation"));
            if (reconciling && quorum.getSpec().image().equals("forbidden")) {
                throw new Stalled("ForbiddenImage", "the image is forbidden");
            }
        }

        @Desired
        StatefulSet members(Quorum quorum) {
            return switch (quorum.getSpec().image()) {
                case "unknown" -> throw new Stalled("UnknownImage", "the image is unknown");
                case "pending" -> throw new Waiting("Scanning", "the image is being scanned");
                default -> servers(quorum);
            };
        }

        @Observed(every = "1m")
        boolean primaryUp(Quorum quorum) {
            return script.primaryUp;
        }

        @External(keep = true)
        String primary(Quorum quorum, boolean primaryUp, StatefulSet members) {
            return Resources.name(members) + (primaryUp ? "-0" : "-1");
        }

        @Desired
        ConfigMap endpoint(Quorum quorum, String primary, StatefulSet members) {
            return new ConfigMapBuilder().addToData("primary", primary).build();
        }
    }

    @Operator(name = "configured", selector = "for=configured")
    static class Configured extends Guarded {
        Configured(Script script) {
            super(script);
        }

        @Desired
        ConfigMap settings(Quorum quorum) {
            String text = "quota = " + quorum.getSpec().storage();
            String hash = DigestUtils.md5DigestAsHex(text.getBytes(UTF_8)).substring(0, 10);
            return new ConfigMapBuilder()
                    .withNewMetadata()
                    .withName(Resources.name(quorum, hash))
                    .endMetadata()
                    .withImmutable(true)
                    .addToData("server.conf", text)
                    .build();
        }

        @Desired
        StatefulSet members(Quorum quorum, ConfigMap settings) {
            StatefulSet set = servers(quorum);
            set.getSpec().setVolumeClaimTemplates(List.of());
            set.getSpec()
                    .getTemplate()
                    .getSpec()
                    .getVolumes()
                    .add(new VolumeBuilder()
                            .withName("settings")
                            .withNewConfigMap()
                            .withName(Resources.name(settings))
                            .endConfigMap()
                            .build());
            return set;
        }
    }

    /** Has no guard. Its objects depend on a directory that may be unavailable, and then guess. */
    @Operator(name = "guessing", selector = "for=guessing")
    record Guessing(Script script) {
        @Observed(every = "1m")
        String issuer(Quorum quorum) {
            script.task.run();
            return "issuer";
        }

        @Related(required = false)
        Ref<ConfigMap> trust(Quorum quorum, Optional<String> issuer) {
            return Ref.to(issuer.orElse("default-issuer"));
        }

        @Desired("certificate")
        Optional<Secret> certificate(Quorum quorum, Optional<ConfigMap> trust) {
            return trust.map(
                    any -> new SecretBuilder().addToStringData("key", "value").build());
        }

        @Desired(value = "typed", recreate = true)
        Secret typed(Quorum quorum, Optional<String> issuer) {
            return new SecretBuilder()
                    .withType("example.com/" + issuer.orElse("default"))
                    .build();
        }
    }

    @Operator(name = "single", selector = "for=single")
    static class SinglePod {
        @Desired(recreate = true)
        Pod server(Quorum quorum) {
            return quorum.pod(Resources.name(quorum))
                    .edit()
                    .editSpec()
                    .withVolumes()
                    .endSpec()
                    .build();
        }
    }
}
