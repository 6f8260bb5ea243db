package io.davit.app.up.flags;

import io.davit.app.cli.CommandException;
import io.davit.app.help.OptionGroup;
import io.davit.app.help.OptionGroup.Heading;
import io.davit.app.kubeadm.AddonController;
import io.davit.app.kubeadm.KubeadmManifests;
import java.util.List;
import picocli.CommandLine.Option;

/** The {@code davit up} options for the addons of nodes that run the Kubernetes kubelet. */
@OptionGroup(Heading.NODES)
final class AddonFlags {

    @Option(
            names = "--addons",
            paramLabel = "NAMES",
            split = ",",
            description = "The addons to install when a kubelet joins, or none (default: kube-proxy,coredns).")
    private List<String> addons = AddonController.SUPPORTED_ADDONS;

    @Option(
            names = "--image-repository",
            paramLabel = "REGISTRY",
            description = "The registry of the addons' images, as for kubeadm (default: "
                    + KubeadmManifests.DEFAULT_IMAGE_REPOSITORY + ").")
    private String imageRepository = KubeadmManifests.DEFAULT_IMAGE_REPOSITORY;

    List<String> addons() {
        if (addons.equals(List.of("none"))) {
            return List.of();
        }
        if (!AddonController.SUPPORTED_ADDONS.containsAll(addons)) {
            throw new CommandException(
                    "--addons must be kube-proxy, coredns, both or none, not \"" + String.join(",", addons) + "\"");
        }
        return addons;
    }

    String imageRepository() {
        if (!imageRepository.matches("[a-zA-Z0-9][a-zA-Z0-9.-]*(:[0-9]+)?(/[a-z0-9._-]+)*")) {
            throw new CommandException(
                    "--image-repository must be a host and an optional path, such as registry.example.com/k8s, not \""
                            + imageRepository + "\"");
        }
        return imageRepository;
    }
}
