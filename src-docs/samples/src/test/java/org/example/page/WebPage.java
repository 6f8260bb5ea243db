package org.example.page;

import io.fabric8.crd.generator.annotation.PrinterColumn;
import io.fabric8.generator.annotation.Default;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.ShortNames;
import io.fabric8.kubernetes.model.annotation.Version;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotBlank;

@Group("example.com") @Version("v1") @ShortNames("page")
public class WebPage extends CustomResource<WebPage.Spec, WebPage.Status> implements Namespaced {

    public record Spec(
            @NotBlank String html,
            @Min(1) @Max(5) @Default("1") Integer copies) {}

    public record Status(@PrinterColumn String url) {}
}
