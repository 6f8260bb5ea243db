package io.davit.cri.network;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.cri.api.CriClient;
import io.davit.cri.linux.HostInfo;
import io.davit.cri.linux.NodeException;
import io.davit.model.internal.AtomicFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Writes the CNI configuration for pods: a routed veth pair each, so that every packet passes the node's rules. */
final class CniConfigWriter {

    private static final String FILE_NAME = "10-davit.conflist";
    private static final ObjectMapper JSON_MAPPER = new ObjectMapper();

    /** Container engines keep the networks of their own containers in the same directory. */
    private static final List<String> CONTAINER_ENGINE_NAMES = List.of("podman", "nerdctl", "\"crio\"");

    private final Path directory;

    /** Locates the file in the runtime's CNI configuration directory. */
    CniConfigWriter(CriClient cri) {
        try {
            String configured = JSON_MAPPER
                    .readTree(cri.runtimeConfigJson())
                    .at("/cni/confDir")
                    .asText();
            this.directory = Path.of(configured.isEmpty() ? "/etc/cni/net.d" : configured);
        } catch (IOException e) {
            throw NodeException.of("cannot read the runtime's configuration", e);
        }
    }

    /** Writes the file, unless another pod network is configured. The runtime uses the first file by name. */
    void write(String podCidr, int mtu, Path ipamDataDirectory) {
        ObjectNode config =
                JSON_MAPPER.createObjectNode().put("cniVersion", "0.4.0").put("name", "davit");
        ArrayNode plugins = config.putArray("plugins");
        ObjectNode ipam = plugins.addObject().put("type", "ptp").put("mtu", mtu).putObject("ipam");
        ipam.put("type", "host-local").put("dataDir", ipamDataDirectory.toString());
        ipam.putArray("ranges").addArray().addObject().put("subnet", podCidr);
        ipam.putArray("routes").addObject().put("dst", "0.0.0.0/0");
        plugins.addObject().put("type", "portmap").putObject("capabilities").put("portMappings", true);
        Path file = directory.resolve(FILE_NAME);
        try (Stream<Path> existing = Files.list(Files.createDirectories(directory))) {
            boolean other = existing.anyMatch(each -> !each.equals(file)
                    && each.toString().matches(".*\\.(conf|conflist|json)")
                    && CONTAINER_ENGINE_NAMES.stream().noneMatch(HostInfo.readFileOrEmpty(each.toString())::contains));
            if (!other && !HostInfo.readFileOrEmpty(file.toString()).equals(config.toPrettyString())) {
                AtomicFiles.replace(
                        file,
                        directory.resolve(".davit.tmp"),
                        path -> Files.writeString(path, config.toPrettyString()));
            }
        } catch (IOException e) {
            throw NodeException.of("cannot write the CNI configuration", e);
        }
    }

    void remove() throws IOException {
        Files.deleteIfExists(directory.resolve(FILE_NAME));
    }
}
