package io.davit.app.up.flags;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.app.Davit;
import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeFlagsTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            up --runtime=docker | --runtime
            up --runtime=containerd --nodes=2 | --nodes is for --runtime simulated
            up --max-pods=5 | --max-pods needs --runtime containerd
            up --container-runtime-endpoint=x | --container-runtime-endpoint needs --runtime containerd
            up --runtime=none --cluster-cidr=10.244.0.1/16 | --cluster-cidr must be an IPv4 block
            up --service-cluster-ip-range=10.96.0.0/30 | must be an IPv4 block from /8 to /28
            up --service-cluster-ip-range=fd00::/108 | must be an IPv4 block
            up --service-cluster-ip-range=127.0.0.0/16 | is reserved
            up --addons=coredns | --addons needs --runtime containerd or none
            up --runtime=none --addons=flannel | --addons must be
            up --runtime=none --image-repository=https://mirror | --image-repository must be
            up --control-plane-endpoint=https://api.example.com | --control-plane-endpoint must be
            up --runtime=none --service-cluster-ip-range=10.96.0.0/16 --cluster-cidr=10.0.0.0/8 | overlaps with the addresses of Services
            up --runtime=containerd --eviction-hard=memory<1Gi | --eviction-hard must be like memory.available<100Mi
            up --runtime=containerd --node-name=Big | --node-name must be
            up --runtime=containerd --container-runtime-endpoint=target/absent.sock | containers need
            node join --server=127.0.0.1:9 --token=x | --server must be a URL
            node join --server=https://127.0.0.1:9 --token=abcdef.0123456789abcdef | --token must be the full token
            node reset --data=target/absent | no node has run in target/absent
            image load target/absent.tar | target/absent.tar does not exist
            """)
    void errorsAreReportedInOneLine(String line, String expectedMessage) {
        String[] arguments = line.split(" ");
        StringWriter err = new StringWriter();

        int code = Davit.commandLine(arguments).setErr(new PrintWriter(err)).execute(arguments);

        assertThat(code).isNotZero();
        assertThat(err.toString()).contains(expectedMessage).hasLineCount(1);
    }
}
