package io.davit.backup.restore;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PvcReferencesTest {

    @Test
    void findsThePvcsOfAStatefulSet() throws JsonProcessingException {
        JsonNode set = new ObjectMapper().readTree("""
                {"metadata": {"name": "db"},
                 "spec": {"volumeClaimTemplates": [{"metadata": {"name": "data"}}],
                          "template": {"spec": {"volumes": [{"persistentVolumeClaim": {"claimName": "shared"}}]}}}}""");

        assertThat(Stream.of("data-db-0", "data-db-12", "shared", "data", "data-db-replica-0")
                        .filter(claim -> PvcReferences.mountsPvc(set, claim)))
                .containsExactly("data-db-0", "data-db-12", "shared");
    }
}
