package io.davit.backup.restore;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.backup.content.ObjectJson;
import org.junit.jupiter.api.Test;

class ControllerRevisionsTest {

    @Test
    void escapesDataAsGoDoes() {
        ObjectNode revision = (ObjectNode) ObjectJson.parseNode("""
                {"apiVersion": "apps/v1", "kind": "ControllerRevision", "data": {"command": "a <b && c >d"}}""");

        assertThat(ControllerRevisions.withGoJsonEscaping(revision).toString())
                .endsWith("\"data\":{\"command\":\"a \\u003cb \\u0026\\u0026 c \\u003ed\"}}");
        assertThat(revision.at("/data/command").asText()).isEqualTo("a <b && c >d");
    }
}
