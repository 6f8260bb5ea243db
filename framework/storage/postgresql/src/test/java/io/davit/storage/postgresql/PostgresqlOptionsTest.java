package io.davit.storage.postgresql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.storage.StoreException;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PostgresqlOptionsTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "postgresql://shop:secret@db/shop",
                "jdbc:postgresql://shop:secret@db/shop",
                "jdbc:postgresql://db?password=secret",
                "jdbc:postgresql://db/shop;password=secret",
                "jdbc:postgresql://db/shop&password=secret",
                "jdbc:postgresql://db/shop?password=secret%",
                "jdbc:mysql://db/shop?password=secret"
            })
    void rejectsAMalformedUrlWithoutShowingIt(String url) {
        assertThatThrownBy(() -> PostgresqlStore.open(new PostgresqlOptions(url, Map.of(), "davit")))
                .isInstanceOf(StoreException.class)
                .hasMessageContaining("jdbc:postgresql://HOST")
                .hasMessageNotContaining("secret");
    }

    @Test
    void theUrlOverridesTheProperties() {
        JdbcUrl url = new JdbcUrl("jdbc:postgresql://db/shop?password=secret&socketTimeout=60");

        Properties properties = url.driverProperties(Map.of("user", "shop", "password", "other"));

        assertThat(properties.getProperty("user")).isEqualTo("shop");
        assertThat(properties).containsEntry("password", "secret").containsEntry("socketTimeout", "60");
        assertThat(new PostgresqlOptions(url.text(), Map.of(), "davit"))
                .hasToString("the schema davit of jdbc:postgresql://db/shop");
    }

    @Test
    void splitsTheHostsOfAWrappingDriversUrl() {
        assertThat(new JdbcUrl("jdbc:otel:postgresql://a:1,[::1]:2/shop?options=x,y").eachHost())
                .map(JdbcUrl::text)
                .containsExactly(
                        "jdbc:otel:postgresql://a:1/shop?options=x,y",
                        "jdbc:otel:postgresql://[::1]:2/shop?options=x,y");
    }

    @Test
    void rejectsASchemaNameThatWouldNeedEscaping() {
        assertThatThrownBy(() -> Schema.ddl("a\"; DROP TABLE b")).hasMessageContaining("lowercase letters");
    }
}
