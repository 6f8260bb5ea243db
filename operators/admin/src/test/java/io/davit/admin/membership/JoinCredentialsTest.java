package io.davit.admin.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.security.GeneralSecurityException;
import org.junit.jupiter.api.Test;

class JoinCredentialsTest {

    private static final String TOKEN = "davit0.0123456789abcdef";
    private static final String HASH = "sha256:" + "0".repeat(64);

    @Test
    void roundTripsTheJoinCommandWithTheKeyOutsideTheArguments() {
        String key = StringEncryption.newKey();
        JoinCredentials joinCredentials = JoinCredentials.of("10.0.0.1:6443", TOKEN, HASH, key);

        assertThat(joinCredentials.command())
                .isEqualTo("DAVIT_CERTIFICATE_KEY=" + key + " ./davit up --join 10.0.0.1:6443 --token " + TOKEN
                        + " --discovery-token-ca-cert-hash " + HASH);
        assertThat(joinCredentials.toString()).doesNotContain(TOKEN).doesNotContain(key);
        assertThat(JoinCredentials.of("[::1]:6443", TOKEN, HASH, key).isLocal()).isTrue();
    }

    @Test
    void reportsAMissingPartWithoutRevealingSecrets() {
        String key = StringEncryption.newKey();
        assertThatThrownBy(() -> JoinCredentials.of("10.0.0.1:6443", "", HASH, key))
                .isInstanceOf(ClusterException.class)
                .hasMessage("--join needs --token: copy the full join command that the other server printed");
        assertThatThrownBy(() -> JoinCredentials.of("10.0.0.1:6443", TOKEN, HASH, key.substring(1)))
                .hasMessageStartingWith("the certificate key is malformed")
                .hasMessageNotContaining(key.substring(1));
        for (String server : new String[] {"10.0.0.1", "https://10.0.0.1:6443", "10.0.0.1:6443/x", "a b:1"}) {
            assertThatThrownBy(() -> JoinCredentials.of(server, TOKEN, HASH, key))
                    .hasMessage("--join must be a host and a port such as 10.0.0.1:6443, not " + server);
        }
    }

    @Test
    void decryptsOnlyWithTheSameKey() throws Exception {
        String key = StringEncryption.newKey();
        String sealed = StringEncryption.encrypt("secret", key);

        assertThat(StringEncryption.decrypt(sealed, key)).isEqualTo("secret");
        assertThat(StringEncryption.encrypt("secret", key)).isNotEqualTo(sealed);
        assertThatThrownBy(() -> StringEncryption.decrypt(sealed, StringEncryption.newKey()))
                .isInstanceOf(GeneralSecurityException.class);
        assertThatThrownBy(() -> StringEncryption.decrypt("", key)).isInstanceOf(GeneralSecurityException.class);
    }
}
