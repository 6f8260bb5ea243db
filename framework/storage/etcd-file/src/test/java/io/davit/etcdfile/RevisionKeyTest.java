package io.davit.etcdfile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RevisionKeyTest {

    private static final String PUT_KEY_HEX = "0000000000000102" + "5f" + "0000000000000003";

    @Test
    void matchesEtcdsEncoding() {
        assertThat(new RevisionKey(258, 3, false).toBytes()).asHexString().isEqualToIgnoringCase(PUT_KEY_HEX);
        assertThat(new RevisionKey(258, 3, true).toBytes()).asHexString().isEqualToIgnoringCase(PUT_KEY_HEX + "74");
        assertThat(parseHexKey(PUT_KEY_HEX)).isEqualTo(new RevisionKey(258, 3, false));
        assertThat(parseHexKey(PUT_KEY_HEX + "74")).isEqualTo(new RevisionKey(258, 3, true));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "0000000000000102",
                PUT_KEY_HEX + "75",
                PUT_KEY_HEX + "7474",
                "0000000000000102000000000000000003"
            })
    void rejectsMalformedKeys(String key) {
        assertThatThrownBy(() -> parseHexKey(key)).isInstanceOf(IllegalArgumentException.class);
    }

    private static RevisionKey parseHexKey(String hex) {
        return RevisionKey.read(HexFormat.of().parseHex(hex));
    }
}
