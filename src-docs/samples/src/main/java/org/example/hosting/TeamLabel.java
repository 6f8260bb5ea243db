package org.example.hosting;

import io.davit.operator.CommonMetadata;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Map;
import org.springframework.stereotype.Component;

@Component
class TeamLabel implements CommonMetadata {

    @Override
    public Map<String, String> labels(HasMetadata resource) {
        return Map.of("example.org/team", resource.getMetadata().getNamespace());
    }
}
