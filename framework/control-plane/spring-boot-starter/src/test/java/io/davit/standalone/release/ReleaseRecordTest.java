package io.davit.standalone.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.model.json.Json;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReleaseRecordTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # installations   | running     | own            | decision  | upgrade
            ''                | ''          | 1_a            | LEAD      | false
            1_a               | 1_a         | 1_a            | LEAD      | false
            1.9_a             | 1.9_a       | 1.10_b         | LEAD      | true
            1.0-SNAPSHOT_a    | ''          | 1.0_a          | LEAD      | true
            1_z               | 1_z         | 1_a            | LEAD      | true
            1_z 1_a           | 1_a         | 1_z            | FOLLOW    | false
            2_b               | 2_b         | 1_a            | FOLLOW    | false
            2_b               | 1_a         | 1_a            | ROLL_BACK | false
            1_a 2_b           | 3_c         | 1_a            | ROLL_BACK | false
            1_a 2_b 3_c       | 1_a 2_b     | 1_a            | FOLLOW    | false
            1_a 2_b 3_c       | 1_a 2_b     | 2_b            | ROLL_BACK | false
            1_a 2_b 1_a       | 1_a         | 2_b            | LEAD      | false
            1_a 2_b 1_a       | 1_a         | 1.1_c          | LEAD      | false
            """)
    void theNewestRunningReleaseLeads(
            String installations, String running, String own, ReleaseRecord.Decision decision, boolean upgrade) {
        ReleaseRecord record = ReleaseRecord.NONE;
        for (Release release : parse(installations)) {
            record = ReleaseRecord.readFrom(record.withInstalled(release, null).writeTo(Json.object()));
        }

        assertThat(record.decide(Release.parse(own), parse(running))).isEqualTo(decision);
        assertThat(record.isUpgrade(Release.parse(own))).isEqualTo(upgrade);
    }

    @Test
    void theWebhooksOfOneReleaseNeverStandForAnother() {
        ReleaseRecord record = ReleaseRecord.NONE.withInstalled(Release.parse("1_a"), Json.object());

        assertThat(record.withInstalled(Release.parse("1_a"), null).webhooks()).isNotNull();
        assertThat(record.withInstalled(Release.parse("2_b"), null).webhooks()).isNull();
    }

    private static List<Release> parse(String releases) {
        return Stream.of(releases.split(" "))
                .filter(each -> !each.isEmpty())
                .map(Release::parse)
                .toList();
    }
}
