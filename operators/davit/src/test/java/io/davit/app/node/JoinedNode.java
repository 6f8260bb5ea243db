package io.davit.app.node;

import io.davit.app.node.TestMachine.Daemon;
import java.util.ArrayList;
import java.util.List;

/** A server without a node of its own, and a node that joins it from a process of its own, on one machine. */
final class JoinedNode {

    private JoinedNode() {}

    /** Returns the agent when the node is ready. */
    static Daemon start(TestMachine machine, String... agentFlags) {
        machine.createVethPair();
        Daemon server = machine.startDavit("up", "--runtime=none", "--bind-address=0.0.0.0");
        machine.runDavit("image", "load", "images/docker.tar").requireSuccess();
        server.awaitLine("export KUBECONFIG");
        List<String> arguments = new ArrayList<>(List.of(machine.runDavit("node", "token")
                .requireSuccess()
                .lines()
                .toList()
                .getLast()
                .split(" ")));
        arguments.subList(0, 2).clear(); // sudo ./davit
        arguments.addAll(List.of(agentFlags));
        Daemon agent = machine.startNode(arguments.toArray(String[]::new));
        agent.awaitLine(" is ready at ");
        TestMachine.eventually(() -> machine.kubectl("get serviceaccount/default configmap/kube-root-ca.crt"));
        return agent;
    }
}
