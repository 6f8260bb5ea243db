package io.davit.test.controllers.contract;

import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A kind whose condition class holds only some types. The label {@code for} selects the operator. */
@Group("contract.example.com")
@Version("v1")
public class Ledger extends CustomResource<Ledger.Spec, Ledger.Status> implements Namespaced {

    public record Spec(String value, @Nullable String parent) {}

    public record Status(Long observedGeneration, List<Note> conditions) {}

    public record Note(
            Type type,
            String status,
            String reason,
            String message,
            @Nullable String lastTransitionTime,
            @Nullable Long observedGeneration) {

        static Note of(Type type, boolean status, String reason) {
            return new Note(type, status ? "True" : "False", reason, "", null, null);
        }
    }

    public enum Type {
        Ready,
        Posted,
        Audited
    }
}
