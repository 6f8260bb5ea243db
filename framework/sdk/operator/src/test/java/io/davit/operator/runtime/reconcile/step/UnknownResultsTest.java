package io.davit.operator.runtime.reconcile.step;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.Derived;
import io.davit.operator.Desired;
import io.davit.operator.External;
import io.davit.operator.Operator;
import io.davit.operator.Outcome;
import io.davit.operator.Ref;
import io.davit.operator.Related;
import io.davit.operator.Resources;
import io.davit.operator.Waiting;
import io.davit.operator.runtime.reconcile.Site;
import io.davit.operator.runtime.reconcile.SteppedOperator;
import io.davit.operator.runtime.reconcile.TestNamespace;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** An empty {@code Optional} that a method could return never stands for a result that is unknown. */
class UnknownResultsTest {

    @Operator(name = "sites")
    static final class Logins {
        @Related
        Optional<Ref<Secret>> login(Site site) {
            return Optional.of(site.getSpec().note())
                    .filter(note -> !note.equals("anonymous"))
                    .map(Ref::to);
        }

        @Derived
        Optional<String> user(Site site, Optional<Secret> login) {
            return login.map(secret -> Resources.text(secret, "user"));
        }

        @Derived
        String name(Site site, Optional<String> user) {
            return user.orElse("anonymous");
        }

        @Related(required = false)
        Ref<ConfigMap> profile(Site site, String name) {
            return Ref.to(name);
        }

        @Desired("copy")
        Optional<ConfigMap> copy(Site site, Optional<String> user) {
            return user.map(UnknownResultsTest::withText);
        }

        @Desired("derived")
        ConfigMap derived(Site site, Optional<String> user) {
            return withText(user.orElse("none"));
        }

        @Desired("related")
        ConfigMap related(Site site, Optional<ConfigMap> profile) {
            return withText(profile.map(Resources::name).orElse("none"));
        }

        @Desired("desired")
        ConfigMap desired(Site site, Optional<ConfigMap> copy) {
            return withText(copy.map(Resources::name).orElse("none"));
        }

        @Desired("regardless")
        ConfigMap regardless(Site site, Outcome<Optional<String>> user) {
            return withText(user instanceof Outcome.Success ? "known" : "unknown");
        }
    }

    /** Each method can do without the user. */
    @Operator(name = "sites")
    static final class Greetings {
        final List<String> calls = new CopyOnWriteArrayList<>();

        @Related
        Ref<Secret> login(Site site) {
            return Ref.to("login");
        }

        @Derived
        String user(Site site, Secret login) {
            return Resources.text(login, "user");
        }

        @Derived
        String greeting(Site site, Optional<String> user) {
            return "hello " + user.orElse("anonymous");
        }

        @Desired("direct")
        ConfigMap direct(Site site, Optional<String> user) {
            return withText(user.orElse("anonymous"));
        }

        @Desired("indirect")
        ConfigMap indirect(Site site, String greeting) {
            return withText(greeting);
        }

        @Desired("later")
        ConfigMap later(Site site, ConfigMap direct) {
            return withText(site.getSpec().note());
        }

        @External(keep = true)
        void register(Site site, Optional<String> user) {
            calls.add(user.orElse("anonymous"));
        }
    }

    @Operator(name = "sites")
    static final class Domains {
        volatile boolean failing;

        @Related
        Optional<Ref<Secret>> login(Site site) {
            return Optional.of(site.getSpec().note()).filter("private"::equals).map(Ref::to);
        }

        @External(keep = true)
        Optional<String> domain(Site site, Optional<Secret> login) {
            if (failing) {
                throw new Waiting("Down", "the registrar is down");
            }
            return login.map(Resources::name);
        }

        @Desired("page")
        ConfigMap page(Site site, Optional<String> domain) {
            return withText(site.getSpec().note() + " " + domain.orElse("none"));
        }
    }

    @Operator(name = "sites")
    static final class Sessions {
        @Related
        Ref<Secret> login(Site site) {
            return Ref.to("login");
        }

        @External(keep = true)
        String session(Site site, Secret login) {
            return Resources.text(login, "user");
        }

        @Desired("page")
        ConfigMap page(Site site, Optional<String> session) {
            return withText(session.orElse("anonymous"));
        }
    }

    @RegisterExtension
    final TestNamespace namespace = new TestNamespace();

    @RegisterExtension
    final SteppedOperator operator = new SteppedOperator(namespace);

    @Test
    void deletedSecretChangesNothingThatFollowsFromIt() {
        namespace.create(Secret.class, "first", "stringData: {user: jane}");
        namespace.create(ConfigMap.class, "jane", "");
        start(new Logins());

        namespace.delete(Secret.class, "first");

        assertThat(operator.settle("a")).containsExactly("changed ConfigMap a-regardless");
        assertThat(List.of("derived", "related", "desired", "regardless"))
                .map(this::textOf)
                .containsExactly("jane", "jane", "a-copy", "unknown");
        assertThat(namespace.condition("a", "Ready")).startsWith("False Missing");
    }

    @Test
    void nothingIsCreatedOnAGuessButNoneIsAResult() {
        start(new Logins());
        assertThat(namespace.names(ConfigMap.class)).containsExactly("a-regardless");

        namespace.edit("a", "note: anonymous");
        operator.settle("a");

        assertThat(List.of("derived", "related", "desired")).map(this::textOf).containsOnly("none");
        assertThat(namespace.condition("a", "Ready")).startsWith("True");
    }

    @Test
    void unknownDerivedValueLetsMethodsCreateButChangesNothing() {
        Greetings greetings = new Greetings();
        start(greetings);
        assertThat(textOf("indirect")).isEqualTo("hello anonymous");
        namespace.create(Secret.class, "login", "stringData: {user: jane}");
        operator.settle("a");

        namespace.delete(Secret.class, "login");
        assertThat(operator.settle("a")).isEmpty();
        namespace.edit("a", "note: second");
        operator.settle("a");

        assertThat(List.of("direct", "indirect", "later"))
                .map(this::textOf)
                .containsExactly("jane", "hello jane", "second");
        assertThat(greetings.calls).containsExactly("anonymous", "jane");
        assertThat(namespace.condition("a", "Ready")).startsWith("False Missing");
    }

    @Test
    void restartWithoutTheSecretOfACallChangesNothing() {
        namespace.create(Secret.class, "login", "stringData: {user: jane}");
        start(new Sessions());
        operator.stop();
        namespace.delete(Secret.class, "login");

        operator.start(new Sessions());
        operator.settle("a");

        assertThat(textOf("page")).isEqualTo("jane");
        assertThat(namespace.condition("a", "Ready")).startsWith("False Missing");
    }

    @Test
    void emptyLastResultHoldsOnlyForTheSameArguments() {
        Domains domains = new Domains();
        start(domains);

        domains.failing = true;
        operator.advance(Duration.ofMinutes(11));
        operator.settle("a");
        operator.awaitCalls();
        namespace.delete(ConfigMap.class, "a-page");
        assertThat(operator.settle("a")).containsExactly("created ConfigMap a-page");
        assertThat(namespace.condition("a", "Ready")).startsWith("False Down");

        namespace.edit("a", "note: second");
        operator.settle("a");
        assertThat(textOf("page")).isEqualTo("first none");
    }

    @Test
    void editThatNamesAMissingSecretIsNotAppliedWithTheEarlierNone() {
        start(new Domains());

        namespace.edit("a", "note: private");
        operator.settle("a");
        assertThat(namespace.condition("a", "Ready")).startsWith("False Missing");
        assertThat(textOf("page")).isEqualTo("first none");

        namespace.create(Secret.class, "private", "");
        operator.settle("a");
        assertThat(textOf("page")).isEqualTo("private private");
    }

    private void start(Object bean) {
        operator.start(bean);
        namespace.createSite("a", 1);
        operator.settle("a");
    }

    private String textOf(String component) {
        return String.valueOf(
                namespace.get(ConfigMap.class, "a-" + component).getData().get("text"));
    }

    private static ConfigMap withText(String text) {
        return new ConfigMapBuilder().addToData("text", text).build();
    }
}
