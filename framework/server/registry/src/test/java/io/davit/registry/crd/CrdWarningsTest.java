package io.davit.registry.crd;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.registry.TestRegistry;
import io.davit.registry.request.ResourceTarget;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class CrdWarningsTest {

    private final TestRegistry registry = new TestRegistry();
    private final ResourceTarget crdTarget =
            registry.target("apiextensions.k8s.io/v1/customresourcedefinitions", "", "boats.example.com");

    @AfterEach
    void close() {
        registry.close();
    }

    @Test
    void reportsAnUnknownFormatOnce() {
        registry.create(crdTarget, crdJson("'a':{'type':'string','format':'colour'}"));
        assertThat(registry.warnings()).containsExactly("unrecognized format \"colour\"");
        registry.warnings().clear();

        registry.patch(crdTarget, "{'metadata':{'labels':{'a':'b'}}}");
        assertThat(registry.warnings()).isEmpty();

        registry.patch(
                crdTarget, crdJson("'a':{'type':'string','format':'colour'},'b':{'type':'string','format':'shape'}"));
        // A write repeats its warnings when it is retried after a conflict. Responses omit duplicates.
        assertThat(registry.warnings()).containsOnly("unrecognized format \"shape\"");
    }

    private static String crdJson(String properties) {
        return "{'metadata':{'name':'boats.example.com'},'spec':{'group':'example.com','scope':'Namespaced',"
                + "'names':{'plural':'boats','singular':'boat','kind':'Boat','listKind':'BoatList'},"
                + "'versions':[{'name':'v1','served':true,'storage':true,'schema':{'openAPIV3Schema':"
                + "{'type':'object','properties':{" + properties + "}}}}]}}";
    }
}
