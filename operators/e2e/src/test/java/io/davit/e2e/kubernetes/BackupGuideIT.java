package io.davit.e2e.kubernetes;

import static io.davit.e2e.Terminal.quote;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.e2e.Checkout;
import io.davit.e2e.Guide;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A reader copies the first examples of the guide, and then loses the cluster. Only the bucket and the reader's files remain. */
@Tag("e2e")
class BackupGuideIT {

    private static final List<String> SETUP =
            List.of("Install the backup operator", "Encryption keys", "Create a location");

    private final Node lost;
    private final Node replacement;
    private final Path buckets;
    private final Path laptop;

    BackupGuideIT(@TempDir Path lost, @TempDir Path replacement, @TempDir Path provider, @TempDir Path laptop) {
        this.lost = new Node(lost);
        this.replacement = new Node(replacement);
        this.buckets = provider.resolve("buckets");
        this.laptop = laptop;
    }

    @AfterEach
    void stop() throws Exception {
        lost.stop();
        replacement.stop();
    }

    @Test
    void firstExamplesBringBackObjectsAndFilesInANewCluster() throws Exception {
        Guide guide = Guide.readPage("backup.md");
        Files.createSymbolicLink(laptop.resolve("charts"), Checkout.ROOT.resolve("charts"));
        start(lost);
        ShopApplication shop = new ShopApplication(lost);
        shop.deploy(5);
        String before = shop.readPasswordAndChecksums();

        follow(lost, guide.before("Backup sources"));
        assertThat(lost.awaitCondition("backup/nightly", "Verified").toString()).contains("Restored");
        assertThat(new IncidentCollector(lost).collect()).isEmpty();
        lost.run("rm -r " + quote(lost.directory().resolve("uploads-1")));
        lost.stop();

        start(replacement);
        replacement.provisionVolume("empty");
        for (String heading : SETUP) {
            follow(replacement, guide.section(heading));
        }
        follow(replacement, Guide.readPage("restore.md").before("Read the result"));

        assertThat(new ShopApplication(replacement).readPasswordAndChecksums())
                .isEqualTo(before)
                .contains("example", "/uploads/note", "/uploads/photos/raw");
        assertThat(new IncidentCollector(replacement).collect()).isEmpty();
    }

    private void start(Node node) throws IOException, InterruptedException {
        node.start(System.getProperty("kubernetes.newest"));
        node.importImage("davit-backup");
        S3Server.startWithoutLocation(node, buckets);
    }

    /** Runs every command and applies every manifest, with the bucket's address and credentials filled in. */
    private void follow(Node node, Guide guide) throws IOException, InterruptedException {
        for (Guide.CodeBlock block : guide.blocks()) {
            String text = S3Server.fillIn(block.markdown());
            if (block.language().equals("yaml")) {
                node.apply(text);
            } else {
                node.run("cd " + quote(laptop) + "\n" + text.replace("./davit", Checkout.DAVIT_COMMAND));
            }
        }
    }
}
