package io.davit.admin.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.security.GeneralSecurityException;
import org.junit.jupiter.api.Test;

class JoinCredentialsTest {

    private static final String TOKEN = "davit0.0123456789abcdef";
    private static final String CA_HASH = "sha256:" + "0".repeat(64);

    @Test
    void joinCommandPassesCertificateKeyInEnvironment() {
        String key = StringEncryption.newKey();
        JoinCredentials joinCredentials = JoinCredentials.parse("10.0.0.1:6443", TOKEN, CA_HASH, key);

        assertThat(joinCredentials.joinCommand())
                .isEqualTo("DAVIT_CERTIFICATE_KEY=" + key + " ./davit up --join 10.0.0.1:6443 --token " + TOKEN
                        + " --discovery-token-ca-cert-hash " + CA_HASH);
        assertThat(joinCredentials.toString()).doesNotContain(TOKEN).doesNotContain(key);
        assertThat(JoinCredentials.parse("[::1]:6443", TOKEN, CA_HASH, key).isLoopback())
                .isTrue();
    }

    @Test
    void rejectsInvalidJoinFlagsWithoutRevealingSecrets() {
        String key = StringEncryption.newKey();
        assertThatThrownBy(() -> JoinCredentials.parse("10.0.0.1:6443", "", CA_HASH, key))
                .isInstanceOf(ClusterException.class)
                .hasMessage("--join needs --token: copy the full join command that the other server printed");
        assertThatThrownBy(() -> JoinCredentials.parse("10.0.0.1:6443", TOKEN, CA_HASH, key.substring(1)))
                .hasMessageStartingWith("the certificate key is malformed")
                .hasMessageNotContaining(key.substring(1));
        for (String server : new String[] {"10.0.0.1", "https://10.0.0.1:6443", "10.0.0.1:6443/x", "a b:1"}) {
            assertThatThrownBy(() -> JoinCredentials.parse(server, TOKEN, CA_HASH, key))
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
