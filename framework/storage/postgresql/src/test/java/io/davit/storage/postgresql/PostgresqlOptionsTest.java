package io.davit.storage.postgresql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.storage.StoreException;
import java.util.Map;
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
        assertThatThrownBy(() -> new PostgresqlOptions(url, Map.of(), "davit").driverProperties())
                .isInstanceOf(StoreException.class)
                .hasMessageContaining("jdbc:postgresql://HOST")
                .hasMessageNotContaining("secret");
    }

    @Test
    void theUrlOverridesThePropertiesButNotTheTimeout() {
        PostgresqlOptions options = new PostgresqlOptions(
                "jdbc:postgresql://db/shop?password=secret&socketTimeout=0",
                Map.of("user", "shop", "password", "other"),
                "davit");

        assertThat(options.driverProperties().getProperty("user")).isEqualTo("shop");
        assertThat(options.driverProperties())
                .containsEntry("password", "secret")
                .containsEntry("socketTimeout", "10");
        assertThat(options).hasToString("the schema davit of jdbc:postgresql://db/shop");
    }

    @Test
    void rejectsASchemaNameThatWouldNeedEscaping() {
        assertThatThrownBy(() -> Schema.ddl("a\"; DROP TABLE b")).hasMessageContaining("lowercase letters");
    }
}
