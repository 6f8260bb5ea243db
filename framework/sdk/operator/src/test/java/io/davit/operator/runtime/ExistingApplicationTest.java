package io.davit.operator.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.operator.Events;
import io.davit.operator.ReconcileTrigger;
import io.fabric8.kubernetes.api.model.ManagedFieldsEntry;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import java.time.Clock;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.context.annotation.Bean;

/** Davit among the beans and tests that an application already has. */
class ExistingApplicationTest {

    private static final String SPRING_BOOT_TEST_PROPERTY =
            "org.springframework.boot.test.context.SpringBootTestContextBootstrapper=true";

    @AutoClose
    private static final TestServer SERVER = new TestServer();

    record Billing(Clock clock, ReconcileTrigger trigger, Events events, KubernetesClient client) {}

    static class ApplicationBeans {
        @Bean
        Clock utcClock() {
            return Clock.systemUTC();
        }

        @Bean({"operators", "kubernetesConfig", "trainingRun"})
        String commonNames() {
            return "own";
        }
    }

    static class NoteReconciler implements Reconciler<Item> {
        @Override
        public UpdateControl<Item> reconcile(Item item, Context<Item> context) {
            item.getMetadata().setManagedFields(null);
            item.setStatus(new Item.Status("seen", null));
            return UpdateControl.patchStatus(item);
        }
    }

    static class ReconcilerProxyPostProcessor implements BeanPostProcessor {
        @Override
        public Object postProcessAfterInitialization(Object bean, String name) {
            return bean instanceof Reconciler<?> ? new ProxyFactory(bean).getProxy() : bean;
        }
    }

    @Test
    void injectsApplicationAndDavitBeansWhenOperatorsAreDisabled() {
        try (var application = SERVER.startApplication(
                List.of(ApplicationBeans.class, Billing.class, NoteReconciler.class), "davit.operator.enabled=false")) {
            Billing billing = application.getBean(Billing.class);
            billing.trigger().reconcileAll(Item.class);

            assertThat(billing.clock()).isSameAs(Clock.systemUTC());
            assertThat(billing.client().namespaces().withName("default").get()).isNotNull();
            assertThat(application.getBean("operators")).isEqualTo("own");
            assertThat(application.getBean(Operators.class).isEmpty()).isTrue();
        }
    }

    @Test
    void ignoresConfiguredClusterInPlainSpringBootTest() {
        try (var application = SERVER.startApplication(
                List.of(NoteReconciler.class), SPRING_BOOT_TEST_PROPERTY, "davit.operator.enabled=true")) {
            assertThat(application.getBean(Operators.class).isEmpty()).isTrue();
            assertThatThrownBy(application.getBean(KubernetesClient.class).namespaces()::list)
                    .hasStackTraceContaining("use @OperatorTest");
        }
    }

    @Test
    void preservesFieldManagerOfProxiedReconciler() {
        SERVER.installCrds(Item.class);
        Item item = new Item();
        item.getMetadata().setName("proxied");
        SERVER.client().resource(item).create();

        try (var application =
                SERVER.startApplication(List.of(ReconcilerProxyPostProcessor.class, NoteReconciler.class))) {
            Item reconciled = SERVER.awaitObject(Item.class, "proxied", each -> each.getStatus() != null);

            assertThat(reconciled.getMetadata().getManagedFields())
                    .map(ManagedFieldsEntry::getManager)
                    .contains("notereconciler");
        }
    }
}
