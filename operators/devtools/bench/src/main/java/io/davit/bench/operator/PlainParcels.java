package io.davit.bench.operator;

import io.fabric8.kubernetes.api.model.ConditionBuilder;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.javaoperatorsdk.operator.api.config.informer.InformerEventSourceConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** The same operator as {@link Parcels}, written with java-operator-sdk alone. */
@ControllerConfiguration(name = "plain-parcels")
final class PlainParcels implements Reconciler<Parcel> {

    private static final PatchContext APPLY_PATCH_CONTEXT = new PatchContext.Builder()
            .withPatchType(PatchType.SERVER_SIDE_APPLY)
            .withFieldManager("plain-parcels")
            .withForce(true)
            .build();

    @Override
    public List<EventSource<?, Parcel>> prepareEventSources(EventSourceContext<Parcel> context) {
        return List.of(new InformerEventSource<>(
                InformerEventSourceConfiguration.from(ConfigMap.class, Parcel.class)
                        .withNamespacesInheritedFromController()
                        .build(),
                context));
    }

    @Override
    public UpdateControl<Parcel> reconcile(Parcel parcel, Context<Parcel> context) {
        Map<String, String> data = Map.of("address", parcel.getSpec().address());
        boolean matches = context.getSecondaryResource(ConfigMap.class)
                .filter(existing -> data.equals(existing.getData()))
                .isPresent();
        if (!matches) {
            ConfigMap label = new ConfigMapBuilder()
                    .withNewMetadata()
                    .withNamespace(parcel.getMetadata().getNamespace())
                    .withName(parcel.getMetadata().getName())
                    .endMetadata()
                    .withData(data)
                    .build();
            label.addOwnerReference(parcel);
            context.getClient().resource(label).patch(APPLY_PATCH_CONTEXT);
        }
        return parcel.isReady() ? UpdateControl.noUpdate() : UpdateControl.patchStatus(withReadyStatus(parcel));
    }

    private static Parcel withReadyStatus(Parcel parcel) {
        Parcel status = new Parcel();
        status.getMetadata().setNamespace(parcel.getMetadata().getNamespace());
        status.getMetadata().setName(parcel.getMetadata().getName());
        status.setStatus(new Parcel.Status(
                parcel.getMetadata().getGeneration(),
                List.of(new ConditionBuilder()
                        .withType("Ready")
                        .withStatus("True")
                        .withReason("Ready")
                        .withMessage("")
                        .withLastTransitionTime(Instant.now().toString())
                        .build())));
        return status;
    }
}
