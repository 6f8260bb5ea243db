package io.davit.operator.runtime.boot;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.operator.runtime.TestServer;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TargetPropertiesTest {

    @AutoClose
    private static final TestServer SERVER = new TestServer();

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            targets.eu.in-cluster=true targets.eu.namespaces=a installation=               | davit.operator.installation must tell
            target-directory.path=targets installation=                                    | davit.operator.installation must tell
            target-directory.namespace-prefix=T_                                           | no namespace can begin
            targets.eu.namespaces=a                                                        | needs either a kubeconfig or in-cluster=true
            targets.eu.in-cluster=true targets.eu.kubeconfig=eu targets.eu.namespaces=a    | needs either a kubeconfig or in-cluster=true
            targets.eu.in-cluster=true                                                     | needs namespaces or a namespace-prefix
            targets.eu.in-cluster=true targets.eu.namespaces=*                             | which is not a namespace
            targets.eu.in-cluster=true targets.eu.namespaces=a targets.eu.namespace-prefix=t- | with the prefix t-
            targets.eu.in-cluster=true targets.eu.namespace-prefix=T_                      | no namespace can begin
            rollout.paced=true                                                             | rollouts cannot be paced
            """)
    void rejects(String settings, String error) {
        String[] properties = Stream.of(("installation=production " + settings).split(" "))
                .map(each -> "davit.operator." + each)
                .toArray(String[]::new);

        assertThatThrownBy(() -> SERVER.startApplication(List.of(TargetFixture.Sites.class), properties))
                .rootCause()
                .hasMessageContaining(error);
    }
}
