package io.davit.operator.runtime.state;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.davit.operator.External;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.Item;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ResultCodecTest {

    @JsonIgnoreProperties(value = "retired", ignoreUnknown = true)
    record Account(
            String id,
            Map<String, Set<String>> roles,
            @Nullable List<String> notes) {
        @JsonProperty
        String url() {
            return "/accounts/" + id;
        }
    }

    interface Accounts {
        @External(keep = true)
        List<Account> accounts(Item item, List<Account> accounts);
    }

    private static final OperatorPlan PLAN = OperatorPlan.of(Accounts.class);
    private static final Step STEP = PLAN.step("accounts");

    @Test
    void storesSetsInAnyOrderNullListsAndComputedFields() {
        Map<String, Set<String>> roles = Map.of("team", new LinkedHashSet<>(List.of("z", "m", "a")));

        String json = ResultCodec.encode(PLAN, STEP, List.of(new Account("1", roles, null)));

        assertThat(ResultCodec.decode(PLAN, STEP, json)).contains(List.of(new Account("1", roles, null)));
    }

    @Test
    void dropsOnlyFieldsThatAreRetiredByName() {
        assertThat(ResultCodec.decode(PLAN, STEP, "[{\"id\":\"1\",\"retired\":2}]"))
                .isPresent();
        assertThat(ResultCodec.decode(PLAN, STEP, "[{\"formerId\":\"1\"}]")).isEmpty();
    }
}
