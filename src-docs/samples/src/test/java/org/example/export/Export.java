package org.example.export;

import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import java.util.List;

@Group("example.org")
@Version("v1")
public class Export extends CustomResource<Export.Spec, Export.Status> implements Namespaced {

    public record Spec(List<String> tables, boolean cancel) {}

    public record Status(int exported) {}
}
