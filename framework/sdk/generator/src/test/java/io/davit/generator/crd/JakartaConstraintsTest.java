package io.davit.generator.crd;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.generator.TestServer;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import jakarta.validation.MessageInterpolator;
import jakarta.validation.Validation;
import jakarta.validation.Validator;
import jakarta.validation.ValidatorFactory;
import jakarta.validation.constraints.AssertTrue;
import jakarta.validation.constraints.DecimalMax;
import jakarta.validation.constraints.DecimalMin;
import jakarta.validation.constraints.Digits;
import jakarta.validation.constraints.Email;
import jakarta.validation.constraints.Future;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.Negative;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotEmpty;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Positive;
import jakarta.validation.constraints.PositiveOrZero;
import jakarta.validation.constraints.Size;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.hibernate.validator.constraints.Range;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The API server accepts and rejects the same resources as Jakarta Validation, with useful messages. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class JakartaConstraintsTest {

    public record Part(@NotNull String name, @Max(3) Integer weight) {}

    public record Spec(
            @NotNull String needed,
            @Min(1) int primitive,
            @NotBlank String text,
            @NotEmpty List<String> some,
            @Size(min = 2, max = 3) String size,
            @Size(max = 2) List<@NotBlank String> list,
            @Size(min = 1, max = 2) Map<String, @Positive Integer> map,
            @Min(2) @Max(5) Integer range,

            @Min(value = 2, message = "at least {value} ships")
            Integer told,

            @Positive Long positive,
            @PositiveOrZero Double notNegative,
            @Negative Integer negative,

            @DecimalMin("0.5") @DecimalMax(value = "1.5", inclusive = false)
            BigDecimal decimal,

            @Digits(integer = 2, fraction = 0) Integer digits,
            @Range(min = 10, max = 20) Integer composed,
            @AssertTrue Boolean agreed,
            @Pattern(regexp = "[a-z]+|\\p{Digit}+") String pattern,

            @Pattern(regexp = "v\\d", message = "say v1 or v2")
            String version,

            @Pattern(regexp = "(?=a).*") String ahead,
            @Email String mail,
            @Future java.time.Instant then,
            List<@jakarta.validation.Valid Part> parts) {}

    @Group("test.example.com")
    @Version("v1")
    public static class Thing extends CustomResource<Spec, Void> implements Namespaced {
        private static final long serialVersionUID = 1;
    }

    private static final String VALID_SPEC =
            "{\"needed\": \"x\", \"primitive\": 1, \"text\": \"x\", \"some\": [\"x\"]}";

    private final TestServer server = TestServer.start();
    private final ValidatorFactory validatorFactory = Validation.byDefaultProvider()
            .configure()
            .messageInterpolator(new NoOpMessageInterpolator())
            .buildValidatorFactory();
    private final Validator validator = validatorFactory.getValidator();

    private final List<String> warnings = new ArrayList<>();

    @BeforeAll
    void installCrd() {
        server.installCrds(CrdGenerator.of(List.of(Thing.class), warnings::add));
    }

    @AfterAll
    void close() {
        validatorFactory.close();
        server.close();
    }

    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            needed    | null            | spec.needed: Required value
            needed    | ""              |
            primitive | null            | spec.primitive: Required value
            primitive | 0               | spec.primitive: Invalid value: 0
            text      | null            | spec.text: Required value
            text      | ""              | must not be blank
            text      | " \\t"          | must not be blank
            text      | " x "           |
            some      | null            | spec.some: Required value
            some      | []              | spec.some: Invalid value
            size      | "a"             | spec.size: Invalid value
            size      | "ab"            |
            size      | "abcd"          | Too long
            list      | [""]            | spec.list[0]
            list      | ["a", "b"]      |
            list      | ["a", "b", "c"] | Too many
            map       | {}              | spec.map
            map       | {"a": 1}        |
            map       | {"a": 0}        | spec.map.a
            map       | {"a": 1, "b": 1, "c": 1} | Too many
            range     | 1               | greater than or equal to 2
            range     | 2               |
            range     | 6               | less than or equal to 5
            told      | 1               | at least 2 ships
            told      | 2               |
            positive  | 0               | spec.positive
            positive  | 1               |
            notNegative | -0.1          | spec.notNegative
            notNegative | 0             |
            negative  | 0               | spec.negative
            negative  | -1              |
            decimal   | 0.4             | spec.decimal
            decimal   | 0.5             |
            decimal   | 1.4             |
            decimal   | 1.5             | spec.decimal
            digits    | 99              |
            digits    | 100             | spec.digits
            digits    | -100            | spec.digits
            composed  | 9               | spec.composed
            composed  | 20              |
            composed  | 21              | spec.composed
            agreed    | false           | spec.agreed
            agreed    | true            |
            pattern   | "ab"            |
            pattern   | "12"            |
            pattern   | "a1"            | spec.pattern
            version   | "v1"            |
            version   | "xv1"           | say v1 or v2
            mail      | "a@example.com" |
            mail      | "example.com"   | must be an e-mail address
            mail      | ""              |
            parts     | [{}]            | spec.parts[0].name: Required value
            parts     | [{"name": "x", "weight": 4}] | spec.parts[0].weight
            """)
    void serverValidationAgreesWithJakartaValidation(String field, String value, String message) throws Exception {
        ObjectMapper mapper = new ObjectMapper();
        ObjectNode spec = (ObjectNode) mapper.readTree(VALID_SPEC);
        if (value.equals("null")) {
            spec.remove(field);
        } else {
            spec.set(field, mapper.readTree(value));
        }

        assertThat(createAndGetResultMessage(spec)).contains(message == null ? "accepted" : message);
        assertThat(validator.validate(mapper.treeToValue(spec, Spec.class)).isEmpty())
                .isEqualTo(message == null);
    }

    @Test
    void reportsConstraintsThatTheServerCannotEnforce() {
        assertThat(warnings)
                .containsExactly(
                        "Thing.spec.ahead: the API server cannot enforce a constraint, "
                                + "because its regular expression engine (RE2) does not support (?=",
                        "Thing.spec.then: the API server cannot enforce a constraint, "
                                + "because @Future runs only in the JVM; add a @ValidationRule");
    }

    private String createAndGetResultMessage(ObjectNode spec) {
        GenericKubernetesResource resource = new GenericKubernetesResource();
        resource.setApiVersion("test.example.com/v1");
        resource.setKind("Thing");
        resource.setMetadata(new io.fabric8.kubernetes.api.model.ObjectMeta());
        resource.getMetadata().setGenerateName("thing-");
        resource.setAdditionalProperty("spec", spec);
        try {
            server.client().resource(resource).create();
            return "accepted";
        } catch (KubernetesClientException e) {
            return String.valueOf(e.getMessage());
        }
    }

    /** The tests ignore Jakarta Validation's messages. */
    private static final class NoOpMessageInterpolator implements MessageInterpolator {

        @Override
        public String interpolate(String template, Context context) {
            return template;
        }

        @Override
        public String interpolate(String template, Context context, Locale locale) {
            return template;
        }
    }
}
