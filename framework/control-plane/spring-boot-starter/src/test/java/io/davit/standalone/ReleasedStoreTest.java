package io.davit.standalone;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.storage.Store;
import io.davit.storage.embedded.EmbeddedStore;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.util.FileSystemUtils;

/** A newer application continues with the store that one on release ae011381 has left. */
@Tag("slow")
class ReleasedStoreTest {

    @TempDir
    Path temp;

    @Test
    void upgradesTheCrdAndKeepsTheObjects() throws IOException {
        try (FileSystem zip = FileSystems.newFileSystem(Path.of("src/test/resources/releases/ae011381/store.zip"))) {
            FileSystemUtils.copyRecursively(zip.getPath("/"), temp.resolve("store"));
        }
        ShopBuild newer = ShopBuild.generate(Shops.Second.class, "2.0", temp);

        try (Store store = EmbeddedStore.open(temp.resolve("store"));
                RunningShop shop = newer.start(List.of(store))) {
            shop.awaitReconciledBy("second", "team", "orders");

            var database = shop.get("/apis/example.com/v2/namespaces/team/databases/orders");
            assertThat(database.at("/metadata/uid").asString()).isEqualTo("2918b3e6-83fc-40f2-9bc4-2eb26f93d793");
            assertThat(database.at("/spec/gigabytes").asInt()).isEqualTo(7);
            assertThat(shop.get("/api/v1/namespaces/team/configmaps/orders")
                            .at("/metadata/uid")
                            .asString())
                    .isEqualTo("9f125b94-ff36-4419-874b-a4d374852674");
            assertThatThrownBy(() -> shop.createDatabase("v1", "team", "large", Map.of("size", 60)))
                    .hasMessageContaining("the second release");
        }
    }
}
