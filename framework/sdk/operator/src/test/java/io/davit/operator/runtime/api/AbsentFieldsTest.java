package io.davit.operator.runtime.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class AbsentFieldsTest {

    private final ObjectMapper mapper = new KubernetesJson().mapper();

    record Spec(
            List<String> list,
            @Nullable List<String> nullable,
            Optional<List<String>> optional,
            @Nullable Set<String> set,
            @Nullable Map<String, String> map) {}

    record Lists(@Nullable List<String> nullable, List<@Nullable String> sparse) {
        Lists {
            Objects.requireNonNull(sparse);
        }
    }

    static class Bean {
        public @Nullable List<String> list;
    }

    @Test
    void anAbsentListOfARecordIsEmptyUnlessItIsNullable() throws JsonProcessingException {
        assertThat(mapper.readValue("{}", Spec.class))
                .isEqualTo(new Spec(List.of(), null, Optional.empty(), null, null));
    }

    @Test
    void anOptionalTellsAnEmptyListFromAnAbsentOne() throws JsonProcessingException {
        assertThat(mapper.readValue("{\"optional\": []}", Spec.class).optional())
                .contains(List.of());
    }

    @Test
    void aFieldOfAClassKeepsItsInitialValue() throws JsonProcessingException {
        assertThat(mapper.readValue("{}", Bean.class).list).isNull();
    }

    @Test
    void aNullableListTellsNullFromEmpty() throws JsonProcessingException {
        assertThat(mapper.readValue("{\"nullable\": null, \"sparse\": null}", Lists.class))
                .isEqualTo(new Lists(null, List.of()));
        assertThat(mapper.readValue("{\"nullable\": []}", Lists.class).nullable())
                .isEmpty();
        assertThat(mapper.readValue("{\"list\": null}", Bean.class).list).isNull();
    }

    /** Otherwise a task whose request contains such a list would run again after an upgrade. */
    @Test
    void aNullListIsEmptyInTheTreeForStoredDigests() {
        assertThat(new KubernetesJson().treeWithEmptyLists(new Lists(null, List.of("a"))))
                .hasToString("{\"nullable\":[],\"sparse\":[\"a\"]}");
    }
}
