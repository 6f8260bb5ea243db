package com.example.flags;

import io.davit.model.meta.Meta;
import io.davit.registry.extension.AdmissionRequest;
import io.davit.registry.extension.AdmissionStep;
import org.springframework.stereotype.Component;

/** Requires each flag to be on or off, and records who changed the flags last. */
@Component
class FlagValues implements AdmissionStep {

    @Override
    public boolean handles(AdmissionRequest request) {
        return AdmissionStep.super.handles(request)
                && request.matchesResource("", "configmaps")
                && Meta.of(request.object()).name().equals("flags");
    }

    @Override
    public void mutate(AdmissionRequest request) {
        Meta.of(request.object()).annotation("example.com/changed-by", request.user().name());
    }

    @Override
    public void validate(AdmissionRequest request) {
        request.object().path("data").properties().forEach(flag -> {
            String value = flag.getValue().asString();
            if (!value.equals("on") && !value.equals("off")) {
                throw request.forbidden(flag.getKey() + " must be on or off, not " + value);
            }
        });
    }
}
