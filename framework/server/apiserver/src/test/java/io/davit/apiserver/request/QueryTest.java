package io.davit.apiserver.request;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class QueryTest {

    @Test
    void keepsAllValuesInOrder() {
        Query query = Query.parse("a=1&b=2&a=3&=x&c");

        assertThat(query.allValues("a")).containsExactly("1", "3");
        assertThat(query.firstValue("a")).isEqualTo("1");
        assertThat(query.firstValue("c")).isEmpty();
        assertThat(query.has("c")).isTrue();
        assertThat(query.has("d")).isFalse();
    }

    @Test
    void decodesPercentAndPlus() {
        assertThat(Query.parse("a%20b=c+d%2B%c3%bc").firstValue("a b")).isEqualTo("c d+ü");
    }

    @Test
    void skipsMalformedParameters() {
        Query query = Query.parse("limit=1&x=%zz&y=1;limit=2");

        assertThat(query.parameters()).containsOnlyKeys("limit");
    }

    @Test
    void parsesBooleanAsTrueUnlessZeroOrFalse() {
        Query query = Query.parse("a=0&b=FALSE&c=no&d&e=true&f=00");

        assertThat(query.booleanValue("a")).isFalse();
        assertThat(query.booleanValue("b")).isFalse();
        assertThat(query.booleanValue("c")).isTrue();
        assertThat(query.booleanValue("d")).isTrue();
        assertThat(query.booleanValue("e")).isTrue();
        assertThat(query.booleanValue("f")).isTrue();
        assertThat(query.booleanValue("none")).isFalse();
        assertThat(query.optionalBooleanValue("none")).isNull();
    }

    @Test
    void rejectsNonNumericValues() {
        Query query = Query.parse("a=7&b=&c=5s&d=99999999999999999999&e=-3&f=+1");

        assertThat(query.longValue("a")).isEqualTo(7L);
        assertThat(query.longValue("e")).isEqualTo(-3L);
        assertThat(query.longValue("none")).isNull();
        assertThatThrownBy(() -> query.longValue("b")).hasMessage("strconv.ParseInt: parsing \"\": invalid syntax");
        assertThatThrownBy(() -> query.longValue("c")).hasMessage("strconv.ParseInt: parsing \"5s\": invalid syntax");
        assertThatThrownBy(() -> query.longValue("d"))
                .hasMessage("strconv.ParseInt: parsing \"99999999999999999999\": value out of range");
    }
}
