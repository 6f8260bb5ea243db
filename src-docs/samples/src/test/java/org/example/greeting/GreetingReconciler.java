package org.example.greeting;

import io.davit.operator.RbacRule;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import org.springframework.stereotype.Component;

@Component
@RbacRule(resources = "configmaps", verbs = {"create", "patch"})
class GreetingReconciler implements Reconciler<Greeting> {

    @Override
    public UpdateControl<Greeting> reconcile(Greeting greeting, Context<Greeting> context) {
        ConfigMap card = new ConfigMapBuilder()
                .withNewMetadata()
                    .withName(greeting.getMetadata().getName())
                    .withNamespace(greeting.getMetadata().getNamespace())
                .endMetadata()
                .addToData("text", "Hello, " + greeting.getSpec().to())
                .build();
        card.addOwnerReference(greeting);
        context.getClient().resource(card).serverSideApply();
        return UpdateControl.noUpdate();
    }
}
