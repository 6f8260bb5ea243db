package io.davit.test.controllers.model;

import static io.davit.operator.Resources.name;

import io.davit.operator.Cleanup;
import io.davit.operator.Desired;
import io.davit.operator.Operator;
import io.davit.operator.Ready;
import io.davit.operator.Ref;
import io.davit.operator.Related;
import io.davit.operator.Reported;
import io.davit.operator.Resources;
import io.davit.operator.RestartOnChange;
import io.davit.operator.Stalled;
import io.davit.operator.Template;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.GenericKubernetesResourceBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Kind;
import io.fabric8.kubernetes.model.annotation.Version;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/** One small operator for each feature under test. */
final class ModelOperators {

    private ModelOperators() {}

    @Group("late.example.org")
    @Version("v1")
    public static class Monitor extends GenericKubernetesResource implements Namespaced {}

    @Operator(name = "optional", selector = "for=optional")
    static class OptionalKind {
        @Desired
        ConfigMap settings(Thing thing) {
            return Thing.configMap(thing.value());
        }

        @Desired
        Optional<Monitor> monitor(Thing thing) {
            return Optional.of(new Monitor()).filter(unused -> thing.value().equals("monitored"));
        }
    }

    @Group("")
    @Version("v1")
    @Kind("ServiceAccount")
    public static class UntypedAccount extends GenericKubernetesResource implements Namespaced {}

    @Operator(name = "untyped", selector = "for=untyped")
    static class Untyped {
        @Desired(kinds = ConfigMap.class)
        GenericKubernetesResource settings(Thing thing) {
            return new GenericKubernetesResourceBuilder()
                    .withApiVersion("v1")
                    .withKind(thing.value())
                    .build();
        }

        @Desired
        UntypedAccount account(Thing thing, ConfigMap settings) {
            UntypedAccount account = new UntypedAccount();
            account.setAdditionalProperty("automountServiceAccountToken", false);
            return account;
        }
    }

    @Operator(name = "template", selector = "for=template")
    static class SeveralKinds {
        @Desired(kinds = {ConfigMap.class, Secret.class})
        List<HasMetadata> rendered(Thing thing) {
            return Template.of("""
                    apiVersion: v1
                    kind: ConfigMap
                    data: {value: "${value}"}
                    ---
                    apiVersion: v1
                    kind: Secret
                    """).with("value", thing.value()).objects().subList(0, Integer.parseInt(thing.value()));
        }
    }

    @Operator(name = "partial", selector = "for=partial")
    static class Partial {
        @Related
        Ref<ConfigMap> registry(Thing thing) {
            return Ref.to("registry");
        }

        @Desired(partial = true)
        ConfigMap entry(Thing thing, ConfigMap registry) {
            return new ConfigMapBuilder()
                    .withNewMetadata()
                    .withName(name(registry))
                    .endMetadata()
                    .addToData(name(thing), thing.value())
                    .build();
        }
    }

    @Operator(name = "several", selector = "for=several")
    static class SeveralReferences {
        @Related
        List<Ref<Secret>> secrets(Thing thing) {
            return Stream.of(thing.value().split(",", -1)).map(Ref::<Secret>to).toList();
        }

        @Reported
        Thing.Status status(Thing thing, List<Secret> secrets) {
            return new Thing.Status(
                    secrets.stream().map(Resources::name).toList().toString());
        }
    }

    static final List<String> CLEANED_UP_NAMES = new CopyOnWriteArrayList<>();

    @Operator(name = "nested", selector = "for=nested")
    static class NestedReferences {
        @Related
        Ref<ConfigMap> database(Thing thing) {
            return Ref.to(thing.value());
        }

        @Related
        Ref<Secret> admin(Thing thing, ConfigMap database) {
            return Ref.to(String.valueOf(database.getData().get("secret")));
        }

        @Reported
        Thing.Status status(Thing thing, Secret admin) {
            return new Thing.Status(name(admin));
        }

        @Cleanup
        void drop(Thing thing, Optional<Secret> admin) {
            admin.ifPresent(it -> CLEANED_UP_NAMES.add(name(it)));
        }
    }

    @Operator(name = "required", selector = "for=required")
    static class RequiredReference {
        @Related
        Optional<Ref<Secret>> tls(Thing thing) {
            return thing.value().equals("none") ? Optional.empty() : Optional.of(Ref.to(thing.value()));
        }

        @Desired
        ConfigMap settings(Thing thing, Optional<Secret> tls) {
            return Thing.configMap(tls.isPresent());
        }
    }

    abstract static class WithAccount<R extends HasMetadata, T extends HasMetadata> {
        @Desired
        ServiceAccount account(R resource) {
            return new ServiceAccount();
        }

        @Desired
        abstract T settings(R resource, ServiceAccount account);
    }

    @Operator(name = "derived", selector = "for=derived")
    static class Derived extends WithAccount<Thing, ConfigMap> {
        @Override
        ConfigMap settings(Thing thing, ServiceAccount account) {
            return Thing.configMap(thing.value());
        }
    }

    @Group("model.example.com")
    @Version("v1")
    public static class Server extends CustomResource<Thing.Spec, Thing.Status> implements Namespaced {}

    @Operator(name = "statusless", selector = "for=statusless")
    static class WithoutStatus {
        @Desired
        Server server(Thing thing) {
            Server server = new Server();
            server.setSpec(thing.getSpec());
            return server;
        }

        @Desired
        ConfigMap client(Thing thing, @Ready Server server) {
            return Thing.configMap(name(server));
        }
    }

    @Operator(name = "custom", selector = "for=custom")
    static class CustomReadiness {
        @Desired
        ConfigMap request(Thing thing) {
            return Thing.configMap(thing.value());
        }

        @Ready
        boolean isApproved(Thing thing, ConfigMap request) {
            if (thing.value().equals("denied")) {
                throw new Stalled("Denied", "the request was denied");
            }
            return thing.value().equals("approved");
        }

        @Desired
        Secret grant(Thing thing, @Ready ConfigMap request) {
            return new Secret();
        }
    }

    @Operator(name = "once", selector = "for=once")
    static class Once {
        @Desired(once = true)
        Optional<Job> migration(Thing thing) {
            PodTemplateSpec pods = thing.podTemplate(thing.value());
            pods.getSpec().setRestartPolicy("Never");
            if (thing.value().equals("db:slow")) {
                pods.getMetadata().setAnnotations(Map.of("simulated.davit.io/run-for", "1000h"));
            }
            return Optional.of(
                    new JobBuilder().withNewSpec().withTemplate(pods).endSpec().build());
        }

        @Desired
        ConfigMap rollout(Thing thing, @Ready Optional<Job> migration) {
            return Thing.configMap(thing.value());
        }
    }

    @Operator(name = "ordered", selector = "for=ordered", orderedTeardown = true)
    static class Ordered {
        @Desired
        Secret base(Thing thing) {
            return new Secret();
        }

        @Desired
        ConfigMap user(Thing thing, Secret base) {
            return Thing.configMap(thing.value());
        }

        @Cleanup
        void drop(Thing thing) {
            CLEANED_UP_NAMES.add(name(thing));
        }
    }

    @Operator(name = "restart", selector = "for=restart")
    static class Restarting {
        @Related
        Ref<Secret> password(Thing thing) {
            return Ref.to(thing.value());
        }

        @Desired(awaited = false)
        Deployment server(Thing thing, @RestartOnChange Secret password) {
            return new DeploymentBuilder()
                    .withNewSpec()
                    .withNewSelector()
                    .withMatchLabels(Resources.labels(thing))
                    .endSelector()
                    .withTemplate(thing.podTemplate("db:1"))
                    .endSpec()
                    .build();
        }
    }
}
